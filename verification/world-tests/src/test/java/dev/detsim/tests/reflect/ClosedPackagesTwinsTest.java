package dev.detsim.tests.reflect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.detsim.tests.twin.TwinTest;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.util.ArrayList;

/** What detsim opens of the JDK, it opens for itself: code in worlds gets no further than on a plain JVM, nor does code beside them. */
class ClosedPackagesTwinsTest {
    @TwinTest(seeds = 1)
    void membersThatAreNotPublicStayClosed() throws Exception {
        Field elements = ArrayList.class.getDeclaredField("elementData");
        assertThatExceptionOfType(InaccessibleObjectException.class).isThrownBy(() -> elements.setAccessible(true))
                .withMessageContaining("module java.base does not \"opens java.util\" to unnamed module");
        assertThat(Socket.class.getDeclaredField("state").trySetAccessible()).isFalse();
        assertThatExceptionOfType(IllegalAccessException.class)
                .isThrownBy(() -> MethodHandles.privateLookupIn(ArrayList.class, MethodHandles.lookup()));
    }

    @TwinTest(seeds = 1)
    void internalPackagesAreNotExported() throws Exception {
        Module base = Object.class.getModule();
        Module own = getClass().getModule();
        assertThat(base.isOpen("java.util", own)).isFalse();
        assertThat(base.isExported("sun.nio.ch", own)).isFalse();
        Method internal = Class.forName("sun.nio.ch.IOUtil").getMethod("load");
        assertThatExceptionOfType(IllegalAccessException.class).isThrownBy(() -> internal.invoke(null));
    }
}
