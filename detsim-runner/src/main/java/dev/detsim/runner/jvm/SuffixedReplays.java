package dev.detsim.runner.jvm;

import dev.detsim.runner.common.Subject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the files of one report apart from those of other reports on the same test and seed. */
record SuffixedReplays(Replays base, String suffix) implements Replays {
    /** The setting that carries the path of the script through any other wrappers to the class that writes it. */
    private static final String SCRIPT = "dev.detsim.launch.script=";

    /** Returns the path that the outermost view has chosen; empty if there is no view. */
    static Optional<Path> script(List<String> settings) {
        return settings.stream().filter(setting -> setting.startsWith(SCRIPT)).findFirst()
                .map(setting -> Path.of(setting.substring(SCRIPT.length())));
    }

    @Override
    public Optional<Path> leave(Subject test, long seed, List<String> settings) {
        return base.leave(test, seed,
                Stream.concat(settings.stream(), path(test, seed).map(script -> SCRIPT + script).stream()).toList());
    }

    @Override
    public Optional<Path> path(Subject test, long seed) {
        return base.path(test, seed).map(stem -> Path.of(stem + suffix));
    }
}
