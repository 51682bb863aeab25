package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Scenarios on mapped files with pages that were never written. */
@NullMarked
final class SparseMappingTwins {
    private SparseMappingTwins() {
    }

    static Map<String, FileTwin> all() {
        Map<String, FileTwin> twins = new LinkedHashMap<>();
        twins.put("storesIntoHolesReachTheFile", SparseMappingTwins::storesIntoHolesReachTheFile);
        twins.put("aMappingSeesNewHolesAsZeros", SparseMappingTwins::aMappingSeesNewHolesAsZeros);
        twins.put("aLargeMappingKeepsItsFewStores", SparseMappingTwins::aLargeMappingKeepsItsFewStores);
        return twins;
    }

    static void storesIntoHolesReachTheFile(Path dir) throws IOException {
        Path file = dir.resolve("a");
        byte[] expected = new byte[5 * 4096 + 10];
        try (FileChannel f = FileChannel.open(file, CREATE, READ, WRITE)) {
            MappedByteBuffer map = f.map(MapMode.READ_WRITE, 0, expected.length);
            // The first byte of a page, the last byte of another, and the last byte of the file.
            for (int at : new int[] {4096, 4 * 4096 - 1, expected.length - 1}) {
                map.put(at, (byte) 7);
                expected[at] = 7;
            }
            assertThat(Files.readAllBytes(file)).isEqualTo(expected);
            assertThat(f.map(MapMode.PRIVATE, 4000, 200).get(96)).isEqualTo((byte) 7);
            map.put(4096, (byte) 0);
            expected[4096] = 0;
            assertThat(Files.readAllBytes(file)).isEqualTo(expected);
        }
    }

    static void aMappingSeesNewHolesAsZeros(Path dir) throws IOException {
        Path file = dir.resolve("a");
        try (FileChannel f = FileChannel.open(file, CREATE, READ, WRITE)) {
            MappedByteBuffer map = f.map(MapMode.READ_WRITE, 0, 3 * 4096);
            map.put(5000, (byte) 7);
            f.truncate(0);
            f.write(ByteBuffer.wrap(new byte[] {1}), 3 * 4096 - 1);
            assertThat(map.get(5000)).isZero();
            assertThat(Files.readAllBytes(file)[5000]).isZero();
        }
    }

    /** A mapping of this size asks the kernel which pages were touched. */
    static void aLargeMappingKeepsItsFewStores(Path dir) throws IOException {
        Path file = dir.resolve("a");
        byte[] expected = new byte[1_500 * 4096 + 10];
        int start = 3 * 4096 + 5;
        try (FileChannel f = FileChannel.open(file, CREATE, READ, WRITE)) {
            MappedByteBuffer map = f.map(MapMode.READ_WRITE, start, expected.length - start);
            for (int at : new int[] {start, 700 * 4096 - 1, 900 * 4096, expected.length - 1}) {
                map.put(at - start, (byte) 7);
                expected[at] = 7;
                assertThat(Files.readAllBytes(file)).isEqualTo(expected);
            }
            f.truncate(start + 1);
            f.write(ByteBuffer.wrap(new byte[1]), expected.length - 1);
            assertThat(map.get(900 * 4096 - start)).isZero();
        }
    }
}
