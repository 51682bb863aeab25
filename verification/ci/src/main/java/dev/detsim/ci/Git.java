package dev.detsim.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Queries the Git repository at a root. */
record Git(Path root) {
    /** Returns the paths of all files that are not ignored, whether they are committed or not. */
    List<String> files() {
        return paths("ls-files", "-z", "--cached", "--others", "--exclude-standard");
    }

    /** Returns the paths of the files that differ between a commit and the working tree. */
    List<String> changedSince(String commit) {
        return Stream.concat(paths("diff", "-z", "--name-only", "--no-renames", "--relative", commit).stream(),
                paths("ls-files", "-z", "--others", "--exclude-standard").stream()).toList();
    }

    private List<String> paths(String... arguments) {
        return Stream.of(run(arguments).split("\0")).filter(path -> !path.isEmpty()).distinct().sorted().toList();
    }

    String run(String... arguments) {
        var command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        try {
            Process git = new ProcessBuilder(command).directory(root.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            String output = new String(git.getInputStream().readAllBytes(), UTF_8);
            if (git.onExit().join().exitValue() != 0) {
                throw new CiException("[%s] failed in [%s]: expected a Git repository with a commit. Run CI in a clone"
                        .formatted(String.join(" ", command), root));
            }
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
