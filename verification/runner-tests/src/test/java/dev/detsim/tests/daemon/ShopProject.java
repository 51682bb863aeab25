package dev.detsim.tests.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.DaemonProcesses;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project with a library and tests, which a test edits and builds as a developer does. Closing it ends its daemons. */
final class ShopProject implements AutoCloseable {
    private static final Pattern DAEMON = Pattern.compile("detsim: (?:started|running in) the daemon (\\d+)");
    private static final List<String> LIBRARY = List.of("Library.java", "Leak.java");
    private static final List<String> OWN =
            List.of("Shop.java", "ShopTest.java", "PlainTest.java", "Main.java", "package-info.java");
    /** detsim and JUnit, without the tests of this module. */
    private static final String DEPENDENCIES = Stream
            .of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry
                    .matches(
                            ".*(detsim-(api|agent|core|net|fs|natives|runner|junit|check)|junit-jupiter|gson|opentest4j"
                                    + "|junit-platform-(commons|engine|launcher)|apiguardian|byte-buddy|slf4j-api)[^/]*(/target/[^/]*)?"))
            .collect(Collectors.joining(File.pathSeparator));

    final Path root;
    /** JVM options of later builds, by any name. */
    final Map<String, String> options = new TreeMap<>();
    final Map<String, String> environment = new TreeMap<>();
    /** A shell command that prepares the process of later builds. */
    String setup = "";
    /** Whether later builds get the compiler and the collector of a short test. */
    boolean isTuned = true;
    /** Whether later builds get the project in a jar, as Gradle gives a test the other modules. */
    boolean isPacked;

    /** What a build has printed. */
    record Build(String output, String hashes) {
        /** Returns the verdicts, the trace hashes and all that the tests have observed. */
        List<String> results() {
            return Stream.concat(output.lines().filter(line -> line.matches("(event|observed) .*")),
                    hashes.lines().sorted()).toList();
        }

        Optional<ProcessHandle> daemon() {
            return daemonId().flatMap(ProcessHandle::of);
        }

        Optional<Long> daemonId() {
            return DAEMON.matcher(output).results().findFirst().map(found -> Long.valueOf(found.group(1)));
        }

        boolean isWarm() {
            return output.contains("detsim: running in the daemon");
        }
    }

    ShopProject(Path root) throws IOException {
        this.root = root;
        for (String file : Stream.concat(LIBRARY.stream(), OWN.stream()).toList()) {
            try (var source = requireNonNull(ShopProject.class.getResourceAsStream(file + ".txt"))) {
                write(file, new String(source.readAllBytes(), UTF_8));
            }
        }
        write("stock.txt", "1");
        write("target/classes/prices.txt", "1");
        write("target/classes/META-INF/services/shop.Shop", "shop.Shop");
        compileLibrary();
        compile();
        environment.putAll(Map.of("CI", "false", "XDG_RUNTIME_DIR", root.toString()));
        options.put("date", "-Ddetsim.date=2028-02-29");
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(requireNonNull(root.resolve(file).getParent()));
        Files.writeString(root.resolve(file), text);
    }

    /** Replaces the first match of a pattern in a source file, and compiles it. */
    void edit(String file, String pattern, String replacement) throws IOException {
        String text = Files.readString(root.resolve(file));
        assertThat(text).containsPattern(pattern);
        write(file, text.replaceFirst(pattern, replacement));
        if (LIBRARY.contains(file)) {
            compileLibrary();
        } else {
            compile();
        }
    }

    /** Writes and compiles a further source file of the project. */
    void add(String file, String text) throws IOException {
        write(file, text);
        javac("target/classes", List.of(file));
    }

    /** Writes files by their paths, and compiles the sources among them. */
    void addAll(Map<String, String> files) throws IOException {
        for (var file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }
        var sources = files.keySet().stream().filter(file -> file.endsWith(".java")).sorted().toList();
        if (!sources.isEmpty()) {
            javac("target/classes", sources);
        }
    }

    private void compileLibrary() throws IOException {
        javac("library", LIBRARY);
        Files.createDirectories(root.resolve("repository/lib"));
        tool("jar", List.of("cf", root.resolve("repository/lib/lib.jar").toString(), "-C",
                root.resolve("library").toString(), "."));
    }

    private void compile() {
        javac("target/classes", OWN);
    }

    private void javac(String output, List<String> files) {
        var arguments = new ArrayList<>(
                List.of("-g", "-proc:none", "-nowarn", "-cp", classPath(), "-d", root.resolve(output).toString()));
        files.forEach(file -> arguments.add(root.resolve(file).toString()));
        tool("javac", arguments);
    }

    private static void tool(String name, List<String> arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err,
                arguments.toArray(String[]::new))).isZero();
    }

    private String classPath() {
        return String.join(File.pathSeparator, root.resolve("target/classes").toString(),
                root.resolve("repository/lib/lib.jar").toString(), DEPENDENCIES);
    }

    private String packedClassPath() {
        String classes = root.resolve("target/classes").toString();
        String jar = root.resolve("target/shop.jar").toString();
        tool("jar", List.of("cf", jar, "-C", classes, "."));
        return jar + classPath().substring(classes.length());
    }

    /** Returns the process of a build. Each argument is a JVM option, a method of {@code ShopTest}, or a class. */
    ProcessBuilder command(String... arguments) {
        var parts = Stream.of(arguments).collect(Collectors.partitioningBy(argument -> argument.startsWith("-")));
        var jvm = AnotherJvm.of("shop.Main", requireNonNull(parts.get(false)));
        return (isTuned ? jvm : jvm.untuned()).classPath(isPacked ? packedClassPath() : classPath())
                .options("-ea", "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED")
                .options(List.copyOf(options.values())).options(requireNonNull(parts.get(true)))
                .environment(environment).builder().directory(root.toFile());
    }

    Build build(String... arguments) throws IOException, InterruptedException {
        return run(Map.of(), arguments);
    }

    /** Runs the same build on a CI server, where every JVM is fresh. */
    Build buildInCi(String... arguments) throws IOException, InterruptedException {
        var build = run(Map.of("CI", "true"), arguments);
        assertThat(build.daemonId()).isEmpty();
        return build;
    }

    private Build run(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
        var hashes = Files.createTempFile(root, "hashes", ".txt");
        var command = command(arguments);
        if (!setup.isEmpty()) {
            command.command(Stream.concat(Stream.of("sh", "-c", setup + " && exec \"$@\"", "sh"),
                    command.command().stream()).toList());
        }
        command.environment().putAll(variables);
        command.environment().put("DETSIM_HASHES", hashes.toString());
        return new Build(String.join("\n", ProcessResult.of(command).succeeded()), Files.readString(hashes));
    }

    /** Returns the names of the files in the directory of daemons. */
    List<String> daemonFiles() {
        return DaemonProcesses.files(root);
    }

    @Override
    public void close() {
        DaemonProcesses.endAll(root);
    }
}
