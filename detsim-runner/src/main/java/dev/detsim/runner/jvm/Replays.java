package dev.detsim.runner.jvm;

import dev.detsim.runner.common.Subject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Leaves what runs one seed of a test again without the build tool. */
@FunctionalInterface
public interface Replays {
    /** Leaves nothing. */
    Replays NONE = (_, _, _) -> Optional.empty();

    /** The script that was written; empty if there is no place for it. {@code settings} are system properties, each as {@code name=value}. */
    Optional<Path> leave(Subject test, long seed, List<String> settings);

    /** Returns the path of a seed's script, in an existing directory. The other files of a failure add a suffix to it. */
    default Optional<Path> path(Subject test, long seed) {
        return Optional.empty();
    }

    /** Returns a view in which the script and all other files of a seed have a longer name. */
    default Replays withSuffix(String suffix) {
        return new SuffixedReplays(this, suffix);
    }
}
