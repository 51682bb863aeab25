package dev.detsim.agent.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.Gap;
import dev.detsim.agent.rewrite.ObserverHooks.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.MethodTooLargeException;

class StaticsTransformerTest {
    private static final byte[] PROXY = {1, 2, 3};
    private final StaticsCache cache = StaticsCache.inMemory();
    private final List<String> rewritten = new ArrayList<>();

    @Test
    void whatTheTableMakesOfTheSameClassIsTakenFromTheCache() {
        assertThat(rewrite("jdk/proxy1/$Proxy1", PROXY)).containsExactly(9);
        assertThat(rewrite("jdk/proxy1/$Proxy1", PROXY)).containsExactly(9);
        assertThat(rewritten).containsExactly("jdk/proxy1/$Proxy1");
    }

    @Test
    void anotherClassOfTheSameNameIsRewritten() {
        rewrite("jdk/proxy1/$Proxy1", PROXY);
        rewrite("jdk/proxy1/$Proxy1", new byte[] {1, 2, 4});
        assertThat(rewritten).hasSize(2);
    }

    @Test
    void whatWasLeftOutIsReportedForAClassFromTheStoredCache(@TempDir Path directory) {
        List<String> gaps = new ArrayList<>();
        for (int jvm = 0; jvm < 2; jvm++) {
            StaticsCache stored = StaticsCache.open(directory, "build", message -> {});
            new StaticsTransformer(n -> false,
                    new StaticsTransformer.Wishes(Set.of(), Set.of(), n -> false, (n, isOwn) -> AccessLevel.NONE),
                    stored, (name, bytes, fallbacks) -> {
                        if (!fallbacks.areInUse()) {
                            rewritten.add(name);
                            throw new MethodTooLargeException(name, "large", "()V", 70_000);
                        }
                        return new byte[] {9};
                    }, gaps::add)
                    .rewrite(new StaticsTransformer.Origin(null, Part.LIBRARY, true, ""), "a/B", false, PROXY);
            stored.store();
        }
        assertThat(rewritten).containsExactly("a/B");
        assertThat(gaps).containsExactly(Gap.COMPACT.in("a/B", "large"), Gap.COMPACT.in("a/B", "large"));
    }

    /** The name and the class file are the same, as for a class that both a server and its client use. */
    @Test
    void onlyAClassUnderTestGetsPoints() throws IOException {
        assertThat(pointsInAVolatileRead(true)).contains("isDone");
        assertThat(pointsInAVolatileRead(false)).isEmpty();
    }

    static final class Flag {
        volatile boolean done;

        boolean isDone() {
            return done;
        }
    }

    private String pointsInAVolatileRead(boolean isUnderTest) throws IOException {
        var transformer = new StaticsTransformer(n -> false,
                new StaticsTransformer.Wishes(Set.of(), Set.of(), n -> false, (n, isOwn) -> AccessLevel.SHARED), cache,
                (n, bytes, fallbacks) -> null, gap -> {});
        String name = Flag.class.getName().replace('.', '/');
        try (var in = Flag.class.getResourceAsStream("/" + name + ".class")) {
            transformer.rewrite(
                    new StaticsTransformer.Origin(Flag.class.getClassLoader(), Part.LIBRARY, isUnderTest, ""),
                    name,
                    false, in.readAllBytes());
        }
        return String.join("", transformer.siteNames());
    }

    /** By another JVM's rewriter: all that they share is the cache. The boot loader's classes keep their static state. */
    private byte[] rewrite(String name, byte[] classFile) {
        return new StaticsTransformer(n -> false,
                new StaticsTransformer.Wishes(Set.of(), Set.of(), n -> false, (n, isOwn) -> AccessLevel.NONE), cache,
                (n, bytes, fallbacks) -> {
                    rewritten.add(n);
                    return new byte[] {9};
                }, gap -> {})
                .rewrite(new StaticsTransformer.Origin(null, Part.LIBRARY, true, ""), name, false, classFile);
    }
}
