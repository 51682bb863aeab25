package dev.detsim.runner.common.plugin;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Maven coordinates of a library. */
public record Library(String group, String artifact, String version) {
    private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+)*");

    /** Returns the coordinates without the version. */
    public String module() {
        return group + ":" + artifact;
    }

    Library at(String other) {
        return new Library(group, artifact, other);
    }

    /** Compares the leading numbers of two versions. A version without them, such as {@code main-SNAPSHOT}, is the newest. */
    static int compare(String one, String other) {
        return Arrays.compare(numbers(one), numbers(other));
    }

    private static BigInteger[] numbers(String version) {
        var numbers = NUMBERS.matcher(version);
        return !numbers.lookingAt() ? new BigInteger[] {BigInteger.valueOf(Long.MAX_VALUE)}
                : Stream.of(numbers.group().split("\\.")).map(BigInteger::new).toArray(BigInteger[]::new);
    }

    @Override
    public String toString() {
        return module() + ":" + version;
    }
}
