package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;

/** {@code RandomAccessFile.getFilePointer}, a native method, by whatever type and way it is called. */
class PositionTwinsTest {
    private static final int WRITTEN = 7;

    /** What databases have over their files. */
    private interface Positioned {
        long getFilePointer() throws IOException;
    }

    private static class Heir extends RandomAccessFile implements Positioned {
        Heir() throws IOException {
            super(Files.createTempFile("position", "").toFile(), "rw");
            write(new byte[WRITTEN]);
        }

        long inherited() throws IOException {
            return getFilePointer() + super.getFilePointer();
        }
    }

    private static final class Grandchild extends Heir {
        Grandchild() throws IOException {
        }
    }

    private static final class Doubling extends Heir {
        Doubling() throws IOException {
        }

        @Override
        public long getFilePointer() throws IOException {
            return 2 * super.getFilePointer();
        }
    }

    /** A method reference that may throw. */
    private interface Position {
        long get() throws IOException;
    }

    @TwinTest(seeds = 1)
    void aSubclassInheritsIt() throws Throwable {
        try (Heir heir = new Heir(); Grandchild grandchild = new Grandchild()) {
            assertThat(heir.getFilePointer()).isEqualTo(WRITTEN);
            assertThat(grandchild.getFilePointer()).isEqualTo(WRITTEN);
            assertThat(grandchild.inherited()).isEqualTo(2 * WRITTEN);
            assertPosition(heir, WRITTEN);
            assertPosition(grandchild, WRITTEN);
        }
    }

    @TwinTest(seeds = 1)
    void aSubclassOverridesIt() throws Throwable {
        try (Doubling doubling = new Doubling()) {
            assertThat(doubling.getFilePointer()).isEqualTo(2 * WRITTEN);
            assertPosition(doubling, 2 * WRITTEN);
        }
    }

    private static void assertPosition(Heir heir, long expected) throws Throwable {
        RandomAccessFile file = heir;
        Positioned positioned = heir;
        Position byClass = file::getFilePointer;
        Position byHeir = heir::getFilePointer;
        assertThat(new long[] {file.getFilePointer(), positioned.getFilePointer(), byClass.get(), byHeir.get()})
                .containsOnly(expected);
        assertThat(RandomAccessFile.class.getMethod("getFilePointer").invoke(heir)).isEqualTo(expected);
        assertThat((long) MethodHandles.lookup()
                .findVirtual(Heir.class, "getFilePointer", MethodType.methodType(long.class)).invokeExact(heir))
                .isEqualTo(expected);
    }
}
