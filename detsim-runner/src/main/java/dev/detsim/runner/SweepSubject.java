package dev.detsim.runner;

import dev.detsim.SimBody;
import dev.detsim.agent.ClassFileReader;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.plan.Defaults;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The test that a {@link SeedSweep} runs. Forked JVMs and replay scripts get a serialized copy. */
record SweepSubject(Caller caller, Optional<String> label, SeedSweep.Body code, Defaults defaults,
        Optional<String> whyNotForkable) implements Subject {
    static SweepSubject of(Caller caller, Optional<String> label, SeedSweep.Body code, Defaults defaults) {
        return new SweepSubject(caller, label, code, defaults, whyNotForkable(caller.type(), code));
    }

    private static Optional<String> whyNotForkable(Class<?> type, SeedSweep.Body code) {
        var file = ClassFileReader.locate(type.getClassLoader(), type.getName());
        if (file == null || !Set.of("file", "jar").contains(file.getProtocol())) {
            return Optional.of("the class [" + type.getName() + "] has no class file that another JVM could load");
        }
        try {
            Codec.encoded(code);
            return Optional.empty();
        } catch (NotSerializableException e) {
            return Optional.of("the body captures a [" + e.getMessage() + "], which is not serializable");
        } catch (IOException | RuntimeException e) {
            return Optional.of("the body cannot be serialized (" + e + ")");
        }
    }

    /** Restores a subject from the text that {@link #replayed} returns. */
    static SweepSubject decode(String text) throws IOException, ClassNotFoundException {
        return (SweepSubject) Codec.decoded(Base64.getDecoder().decode(text));
    }

    @Override
    public Class<?> type() {
        return caller.type();
    }

    @Override
    public Optional<String> method() {
        return Optional.of(caller.method() + label.map("[%s]"::formatted).orElse(""));
    }

    /** A build tool cannot select a method that a compiler has generated, such as a Spock feature, so the whole class runs. */
    @Override
    public Map<String, List<String>> selected() {
        return Map.of(type().getName(), caller.method().contains("$") ? List.of() : List.of(caller.method()));
    }

    /** A replay script holds the body itself, because it cannot call the test method without the test's framework. */
    @Override
    public Map<String, List<String>> replayed() {
        try {
            return Map.of(type().getName(), List.of(Base64.getEncoder().encodeToString(Codec.encoded(this))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean capturesSecret() {
        return replayed().values().stream().flatMap(List::stream).anyMatch(Secrets::containsKnownValue);
    }

    @Override
    public SimBody body() {
        return code;
    }
}
