package dev.detsim.tests.fs;

import dev.detsim.RunResult;
import dev.detsim.agent.start.HookClasses;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Prints the hash of each scenario on files in worlds: to be compared with another JVM, as {@code build/windows} does. */
public final class FileTwinHashes {
    /** Set if scenarios are given a directory of the file system that nodes have on Windows. */
    static final String SUBSTITUTE = "files.substitute";

    private FileTwinHashes() {
    }

    /** Needs the number of seeds. */
    public static void main(String[] args) throws Exception {
        UnaryOperator<Path> own = path -> path;
        hashes(Integer.parseInt(args[0]), Boolean.getBoolean(SUBSTITUTE) ? substitute() : own)
                .forEach(System.out::println);
        System.exit(0);
    }

    private static UnaryOperator<Path> substitute() throws Exception {
        HookClasses.defineSubstitutes();
        var files = (FileSystem) Class.forName("java.lang.DetsimWindowsFileHooks").getMethod("fileSystem").invoke(null);
        return path -> files.getPath(path.toString());
    }

    /** The scenario, the seed, the hash and, if it failed, why. */
    static List<String> hashes(int seeds, UnaryOperator<Path> files) {
        return FileTwins.all().entrySet().stream().flatMap(twin -> IntStream.range(0, seeds)
                .mapToObj(seed -> twin.getKey() + " " + seed + " " + run(twin.getKey(), twin.getValue(), seed, files)))
                .toList();
    }

    private static String run(String name, FileTwin twin, int seed, UnaryOperator<Path> files) {
        RunResult result = Worlds.run(RunOptions.of(seed),
                _ -> twin.run(Files.createDirectory(files.apply(Path.of("/tmp", name)))));
        return Long.toHexString(result.hash()) + " " + result.steps()
                + result.failure().map(e -> " failed by " + e.toString().lines().findFirst().orElse("")).orElse("");
    }
}
