package dev.detsim.runner.common.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Decides whether a build plugin leaves the agent out of the test JVM, because that JVM will only relay its simulations to a daemon.
 *
 * <p>An agent that is attached later gives other runs, so the JVM keeps the agent if it may have to simulate anything itself. A relay
 * that finds no daemon after all starts a child JVM instead.
 */
public final class RelayJvm {
    /** The entry points that simulate in the calling JVM, as class files spell them. Dynamic languages use dots. */
    private static final List<String> ENTRY_POINTS = Stream.of("dev/detsim/Simulator", "dev/detsim/runner/SeedSweep")
            .flatMap(name -> Stream.of(name, name.replace('/', '.'))).toList();
    /** The services that decide how tests are described and loaded. Quarkus, for example, replaces the class loader in a listener. */
    private static final Pattern SERVICES = Pattern
            .compile("META-INF/services/org\\.junit\\.platform\\.(engine\\.TestEngine|launcher\\.Launcher\\w+)");
    /** The lines of a service file whose tests can be copied into a daemon. */
    private static final Pattern KNOWN_PROVIDERS =
            Pattern.compile("(#|org\\.junit\\.|net\\.jqwik\\.|org\\.spockframework\\.|dev\\.detsim\\.junit\\.).*|");
    /** Arguments that read further ones from a file. */
    private static final Pattern FILE = Pattern.compile("@.*|-XX:(Flags|VMOptionsFile)=.*");

    /** Whether the project has the entry points, so that its classes have to be read. */
    private final boolean canCallSimulator;

    private interface Content {
        byte[] read() throws IOException;
    }

    private RelayJvm(boolean canCallSimulator) {
        this.canCallSimulator = canCallSimulator;
    }

    /**
     * Returns whether a test JVM can do without the agent.
     *
     * @param arguments the JVM's arguments, without detsim's agent
     * @param classPath the tests' class path, which need not have what the plugin adds
     */
    public static boolean suffices(List<String> arguments, Map<String, String> environment, OptionValues options,
            List<Path> classPath) {
        var inherited = environment.entrySet().stream().filter(each -> each.getKey().matches(".*JAVA_.*OPTIONS"))
                .flatMap(each -> Stream.of(each.getValue().replaceAll("[\"']", "").split("\\s+", -1)));
        var relay = new RelayJvm(classPath.stream().anyMatch(entry -> entry.toString().contains("detsim-core")));
        return DaemonRules.areOn(options, environment)
                && Stream.concat(arguments.stream(), inherited)
                        .allMatch(argument -> DaemonRules.allows(argument) && !FILE.matcher(argument).matches())
                && classPath.stream().noneMatch(relay::needsAgent);
    }

    /** An entry that cannot be read may hold anything. */
    private boolean needsAgent(Path entry) {
        try {
            return Files.isDirectory(entry) ? directoryNeedsAgent(entry)
                    : Files.exists(entry) && !entry.toString().endsWith(".pom") && jarNeedsAgent(entry);
        } catch (IOException | UncheckedIOException unreadable) {
            return true;
        }
    }

    /** A build tool puts a project that has a module descriptor on the module path. */
    private boolean directoryNeedsAgent(Path directory) throws IOException {
        try (var files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString().replace('\\', '/');
                if (name.equals("module-info.class") || fileNeedsAgent(name, () -> Files.readAllBytes(file))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean jarNeedsAgent(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                if (!entry.getName().startsWith("dev/detsim/") && fileNeedsAgent(entry.getName(), () -> {
                    try (var content = zip.getInputStream(entry)) {
                        return content.readAllBytes();
                    }
                })) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean fileNeedsAgent(String name, Content content) throws IOException {
        if (name.endsWith(".class")) {
            return canCallSimulator && mentionsEntryPoint(text(content));
        }
        return SERVICES.matcher(name).matches()
                && !text(content).lines().map(String::strip).allMatch(KNOWN_PROVIDERS.asMatchPredicate());
    }

    private static boolean mentionsEntryPoint(String classFile) {
        return classFile.contains("detsim") && ENTRY_POINTS.stream().anyMatch(classFile::contains);
    }

    private static String text(Content content) throws IOException {
        return new String(content.read(), StandardCharsets.ISO_8859_1);
    }
}
