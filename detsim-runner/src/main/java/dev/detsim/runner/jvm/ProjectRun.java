package dev.detsim.runner.jvm;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.PlainLaunch;
import dev.detsim.runner.common.plugin.JvmOptions;
import dev.detsim.runner.common.plugin.ProjectJvm;
import dev.detsim.runner.jvm.launch.JvmArguments;
import dev.detsim.runner.jvm.launch.NativeEncoding;
import dev.detsim.runner.sweep.FailureKind;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A run of tests on the project's own JDK and libraries. That JDK may be as old as 8, so the JVM gets only the classes of a
 * {@link PlainLaunch}, and communicates through files in a directory.
 *
 * <p>It reads the property files {@code ids} and {@code leaves}, whose keys count from zero, and {@code parameters}. It writes {@code results} as a
 * {@code DataOutput}: for each test or container, the components of a {@link ProjectResult} and the length of its chain of exceptions.
 * Each exception has its class, its text and the number of its frames, followed by the class, method and line of each frame.
 */
record ProjectRun(ProjectJvm project, PlainLaunch launch, Path directory) {
    private static final String RESULTS = "results";
    private static final int FIRST_WITH_ARGUMENT_FILES = 9;

    /** Writes the input, and returns the process that runs the tests of a class, given the options and the class path of this JVM. */
    ProcessBuilder prepare(Class<?> test, List<String> options, ThisJvm here) throws IOException {
        writeInput();
        var arguments = new ArrayList<>(List.of(JvmOptions.IGNORE_UNKNOWN));
        options.stream().filter(option -> !isEncodingOfThisJdk(option, here)).map(this::withOwnJars)
                .forEach(arguments::add);
        arguments.addAll(project.options());
        arguments
                .addAll(List.of("-cp", classPath(here), launch.main().getName(), directory.toString(), test.getName()));
        var command = new ArrayList<>(List.of(project.java()));
        if (project.jdk() < FIRST_WITH_ARGUMENT_FILES) {
            command.addAll(arguments);
        } else {
            command.add(
                    "@" + Files.write(directory.resolve("args"), NativeEncoding.encode(JvmArguments.file(arguments))));
        }
        var builder = new ProcessBuilder(command);
        // A project that depends on detsim would otherwise simulate its tests there too.
        builder.environment().keySet().removeIf(OptionLookup::hasPrefix);
        return builder;
    }

    private void writeInput() throws IOException {
        for (String name : launch.classes()) {
            Path copy = directory.resolve("classes").resolve(name.replace('.', '/') + ".class");
            Files.createDirectories(copy.getParent());
            Files.write(copy, Objects.requireNonNull(ClassFileReader.read(launch.main().getClassLoader(), name), name));
        }
        store("ids", launch.ids());
        store("leaves", launch.leaves());
        var parameters = new LinkedHashMap<>(launch.parameters());
        parameters.keySet().removeIf(OptionLookup::hasPrefix);
        parameters.put("detsim.all", "false");
        store("parameters", parameters);
    }

    private void store(String name, List<String> values) throws IOException {
        store(name, IntStream.range(0, values.size()).boxed().collect(Collectors.toMap(Object::toString, values::get)));
    }

    private void store(String name, Map<String, String> values) throws IOException {
        var properties = new Properties();
        properties.putAll(values);
        try (var out = Files.newOutputStream(directory.resolve(name))) {
            properties.store(out, null);
        }
    }

    /** JDK 18 changed the default encoding, so the project's JDK has to choose its own. */
    private static boolean isEncodingOfThisJdk(String option, ThisJvm here) {
        return option.matches("-D(file|stdin)\\.encoding=.*") && !here.arguments().contains(option);
    }

    /** Options name jars in the module path, and as agents. */
    private String withOwnJars(String option) {
        String restored = option;
        for (var jar : project.files().entrySet()) {
            restored = jar.getValue().isEmpty() ? restored : restored.replace(jar.getKey(), jar.getValue());
        }
        return restored;
    }

    private String classPath(ThisJvm here) {
        var own = project.files().entrySet().stream().collect(
                Collectors.toMap(jar -> canonical(jar.getKey()), Map.Entry::getValue, (first, _) -> first));
        return Stream
                .concat(here.lastingClassPath().stream().map(entry -> own.getOrDefault(canonical(entry), entry)),
                        Stream.of(directory.resolve("classes").toString()))
                .filter(entry -> !entry.isEmpty()).distinct().collect(Collectors.joining(File.pathSeparator));
    }

    /** Class loaders resolve symbolic links, and build tools do not. */
    private static String canonical(String file) {
        try {
            return new File(file).getCanonicalPath();
        } catch (IOException e) {
            return file;
        }
    }

    /** Returns the results in the order in which they ended; empty if the JVM has written none. */
    Optional<List<ProjectResult>> results() throws IOException {
        Path file = directory.resolve(RESULTS);
        return Files.exists(file) ? Optional.of(read(Files.readAllBytes(file))) : Optional.empty();
    }

    private static List<ProjectResult> read(byte[] file) throws IOException {
        var results = new ArrayList<ProjectResult>();
        var in = new DataInputStream(new ByteArrayInputStream(file));
        while (in.available() > 0) {
            results.add(new ProjectResult(in.readUTF(), in.readUTF(), in.readUTF(), in.readBoolean(), in.readBoolean(),
                    readChain(in)));
        }
        return results;
    }

    private static Optional<Throwable> readChain(DataInputStream in) throws IOException {
        var chain = new ArrayList<Throwable>();
        for (int left = in.readInt(); left > 0; left--) {
            var thrown = readException(in);
            if (!chain.isEmpty()) {
                chain.getLast().initCause(thrown);
            }
            chain.add(thrown);
        }
        return chain.stream().findFirst();
    }

    private static Throwable readException(DataInputStream in) throws IOException {
        String type = in.readUTF();
        var thrown = new RemoteThrowable(type, in.readUTF(), null, FailureKind.ofClassName(type));
        var frames = new ArrayList<StackTraceElement>();
        for (int left = in.readInt(); left > 0; left--) {
            frames.add(new StackTraceElement(in.readUTF(), in.readUTF(), null, in.readInt()));
        }
        thrown.setStackTrace(frames.toArray(StackTraceElement[]::new));
        return thrown;
    }
}
