package dev.detsim.tests.reflect;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The JDK's work that a simulation does only once, or lazily, gives the same results each time as on a plain JVM. */
@NullMarked
class RepeatedWorkTwinsTest {
    @TwinTest
    void aRepeatedLookupGivesANewAndEqualMethod(Seen seen) throws Exception {
        for (int i = 0; i < 3; i++) {
            Method first = StringBuilder.class.getMethod("append", char.class);
            Method second = StringBuilder.class.getMethod("append", char.class);
            seen.answer(first.toString());
            seen.answer(first.equals(second));
            seen.answer(StringBuilder.class.getMethod("append", int.class).toString());
            seen.answer(ArrayList.class.getMethod("stream").toString());
        }
    }

    @TwinTest
    @SuppressWarnings("deprecation") // Only isAccessible tells the state of one copy.
    void accessToOneCopyOfAMethodDoesNotOpenTheNext(Seen seen) throws Exception {
        Object.class.getMethod("toString").setAccessible(true);
        Object.class.getMethod("toString").setAccessible(true);
        seen.answer(Object.class.getMethod("toString").isAccessible());
    }

    @TwinTest
    void aRepeatedExceptionHasItsOwnLinesAndMessage(Seen seen) {
        var earlier = new ArrayList<StackTraceElement[]>();
        for (int i = 0; i < 3; i++) {
            var one = new IOException("attempt " + i);
            var other = new IOException("attempt " + i, one);
            for (var thrown : List.of(one, other)) {
                seen.answer(thrown + " " + thrown.getStackTrace()[0]);
                earlier.add(thrown.getStackTrace());
            }
        }
        // Serialization writes a shared object only once.
        var frames = Collections.newSetFromMap(new IdentityHashMap<>());
        earlier.forEach(trace -> frames.add(trace[0]));
        seen.answer(frames.size());
    }

    @TwinTest
    void aLargeDirectBufferHasOnlyZeros(Seen seen) {
        for (int size : new int[] {300_001, 300_001, 3 << 20}) {
            var buffer = ByteBuffer.allocateDirect(size);
            seen.answer(buffer.mismatch(ByteBuffer.allocate(size)));
            buffer.put(size - 1, (byte) 1).put(size / 2, (byte) 1);
        }
    }
}
