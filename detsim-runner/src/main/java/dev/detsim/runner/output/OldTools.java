package dev.detsim.runner.output;

import dev.detsim.core.trace.CauseChain;
import java.util.Optional;
import java.util.regex.Pattern;

/** Libraries that read class files, and refuse those of a JDK that is newer than they are: no matter of a world. */
final class OldTools {
    private static final int JDK = Runtime.version().feature();
    /** ASM, Byte Buddy and others have words of their own, but all name the version of the files. */
    private static final Pattern REFUSED =
            Pattern.compile("(?is).*(class ?file.*\\b%1$d\\b|\\(%1$d\\) is not supported).*".formatted(JDK + 44));
    private static final String TEXT =
            """
                    Outdated library: a library cannot read the class files of JDK %d, even without simulation. Update it, \
                    or exclude this test.""";

    private OldTools() {
    }

    /** The line of the report; empty if nothing of the kind has failed the test. */
    static Optional<String> of(Optional<Throwable> failure) {
        return CauseChain.of(failure.orElse(null))
                .filter(thrown -> REFUSED.matcher(thrown.toString()).matches()).findFirst()
                .map(_ -> TEXT.formatted(JDK));
    }
}
