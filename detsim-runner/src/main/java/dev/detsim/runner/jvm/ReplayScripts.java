package dev.detsim.runner.jvm;

import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.jvm.launch.JvmArguments;
import dev.detsim.runner.jvm.launch.NativeEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes shell scripts that start a JVM like this one for a single test and seed: below the folder where the build keeps what it makes, so
 * that the next clean build removes them.
 *
 * <p>A script has two files of arguments beside it, since class paths can be longer than a command. Neither holds a secret: the script names
 * the options that the user has to supply. Of the environment a script has what detsim itself reads and what decides about texts: the rest may
 * hold credentials, and is there again in the shell that calls the script.
 */
public final class ReplayScripts implements Replays {
    private static final Set<String> OUTPUT = Set.of("target", "build", "out", "bin");
    private static final Pattern VARIABLES =
            Pattern.compile("(?i:DETSIM_?AGENT)\\w*|MAVEN_PROJECTBASEDIR|LANG|LC_.*|TZ");
    private static final String SCRIPT =
            """
                    #!/bin/sh
                    # Replays seed %d of %s. This script compiles nothing: it uses the current class files.
                    # Pass --debug first to wait for a debugger on port 5005. Other arguments are JVM options, such as -Ddetsim.events=run.html.
                    # If the test reads environment variables that your build sets, export them before you run this script.
                    cd %s || exit
                    unset %s
                    %sif [ "$1" = --debug ]; then
                        shift
                        set -- -agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=localhost:5005 "$@"
                    fi
                    %s
                    """;
    private static final String CHECK = """
            case " $*" in *%s*) ;; *) missing="$missing "%s ;; esac
            """;
    /** Without a secret, the replay may be another run. Its failure is still worth reading, but its success must not look like a fix. */
    private static final String WITH_SECRETS = """
            missing=
            %s[ -z "$missing" ] && exec %s
            printf 'detsim: this script stores no secrets. To repeat the original run, add:%%s\\n' "$missing" >&2
            %2$s || exit
            printf 'detsim: the replay passed, but it is not the original run. Add:%%s\\n' "$missing" >&2
            exit 2""";

    private final Class<?> main;
    private final Properties system;
    private final Map<String, String> environment;
    /** The directory for projects that have no output folder. */
    private @Nullable Path temporary;

    /** For a JVM with these properties and this environment; {@code main} understands what {@link ReplayOrder} writes. */
    public ReplayScripts(Class<?> main, Properties system, Map<String, String> environment) {
        this.main = main;
        this.system = system;
        this.environment = environment;
    }

    /** A report without it is better than none. */
    @Override
    public Optional<Path> leave(Subject test, long seed, List<String> settings) {
        var script = SuffixedReplays.script(settings).or(() -> path(test, seed))
                .filter(_ -> test.whyNotForkable().isEmpty() && !test.capturesSecret());
        try {
            return script.isPresent() ? Optional.of(write(script.get(), test, seed, settings)) : script;
        } catch (IOException | RuntimeException noPlace) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized Optional<Path> path(Subject test, long seed) {
        try {
            var folder = output(test.type()).map(output -> output.resolve("detsim")).orElse(temporary);
            if (folder == null) {
                folder = temporary = Files.createTempDirectory("detsim");
            }
            return Optional.of(Files.createDirectories(folder)).filter(Files::isWritable)
                    .map(directory -> directory.resolve(FileNames.of(test) + "-" + seed));
        } catch (IOException | RuntimeException noPlace) {
            return Optional.empty();
        }
    }

    private Path write(Path script, Subject test, long seed, List<String> settings) throws IOException {
        var here = ThisJvm.of(test.type(), system);
        var options = script.resolveSibling(script.getFileName() + ".options");
        var order = script.resolveSibling(script.getFileName() + ".test");
        var divided = ReplayOptions.of(JvmCommand.replay(here, settings));
        var arguments = divided.stored();
        write(options, "rw-------", JvmArguments.file(arguments));
        write(order, "rw-------", JvmArguments.file(ReplayOrder.of(here, test, arguments).arguments(main)));
        write(script, "rwx------", SCRIPT.formatted(seed, oneLine(test.qualified()),
                quoted(Path.of("").toAbsolutePath().toString()), String.join(" ", JvmArguments.VARIABLES), variables(),
                launch("%s %s \"$@\" %s".formatted(quoted(here.java().toString()), quoted("@" + options),
                        quoted("@" + order)),
                        divided.omitted())));
        return script;
    }

    private static String launch(String command, List<String> omitted) {
        return omitted.isEmpty() ? "exec " + command
                : WITH_SECRETS.formatted(omitted.stream()
                        .map(option -> CHECK.formatted(quoted(" " + option), quoted(Shell.word(option + "VALUE"))))
                        .collect(Collectors.joining()), command);
    }

    private String variables() {
        return new TreeMap<>(environment).entrySet().stream().filter(one -> VARIABLES.matcher(one.getKey()).matches())
                .map(one -> "export %s=%s\n".formatted(one.getKey(), quoted(one.getValue())))
                .collect(Collectors.joining());
    }

    private static void write(Path file, String permissions, String text) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        Files.write(file, NativeEncoding.encode(text));
    }

    /** The folder around the classes that belongs to the build; for tests in a jar that of the project which runs them. */
    private static Optional<Path> output(Class<?> type) {
        var around = ThisJvm.source(type).map(Path::of).filter(Files::isDirectory)
                .flatMap(classes -> Stream.iterate(classes, one -> one.getFileName() != null, Path::getParent));
        var here = Stream.of("target", "build").map(name -> Path.of(name).toAbsolutePath()).filter(Files::isDirectory);
        return Stream.concat(around.filter(one -> OUTPUT.contains(one.getFileName().toString())), here).findFirst();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
