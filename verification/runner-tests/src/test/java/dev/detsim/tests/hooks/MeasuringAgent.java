package dev.detsim.tests.hooks;

import static java.lang.constant.ConstantDescs.MTD_void;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A copy of the agent's jar that records which rules and hook methods run inside a world.
 *
 * <p>A hook method that no rule stands for starts with a probe. Many rules share a hook, so each rule gets a marker method that contains only a probe. The
 * copy calls the marker before the hook. The marker returns first, so hooks that inspect their callers see the usual stack.
 */
final class MeasuringAgent {
    private final Map<String, byte[]> entries;
    private final Path directory;
    private final List<Probe> probes;

    /** Writes the copy of a jar, and an empty record, into a directory. */
    MeasuringAgent(AgentFiles original, Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        entries = new LinkedHashMap<>(original.entries());
        Probes found = new Probes(original);
        List<Probe> hookMethods = found.hookMethods();
        probes = Stream.concat(found.rules().stream(), hookMethods.stream()).toList();
        byOwner(hookMethods).forEach((owner, methods) -> prepend(owner, methods.stream()
                .collect(Collectors.toMap(Probe::method, probe -> code -> hit(code, probe)))));
        byOwner(found.markers()).forEach((owner, markers) -> transform(owner,
                ClassTransform.endHandler(type -> markers.forEach(marker -> addMarker(type, marker)))));
        connect();
        write();
    }

    private Path jar() {
        return directory.resolve("detsim-agent.jar");
    }

    private Path hits() {
        return directory.resolve("hits");
    }

    /** Returns the options of a JVM that uses this copy, also on its class path, in place of the original. */
    List<String> jvmOptions() {
        return List.of("-javaagent:" + jar(), "-cp",
                jar() + File.pathSeparator + System.getProperty("java.class.path"));
    }

    /** Returns where the JVMs with this agent have executed each rule and hook method. */
    List<Execution> executions() throws IOException {
        byte[] hits = Files.readAllBytes(hits());
        return IntStream.range(0, probes.size()).mapToObj(i -> new Execution(probes.get(i).name(),
                hits[i * ProbeCode.FLAGS + ProbeCode.INSIDE] != 0,
                hits[i * ProbeCode.FLAGS + ProbeCode.ON_CARRIER] != 0)).toList();
    }

    private static Map<String, List<Probe>> byOwner(List<Probe> probes) {
        return probes.stream().collect(Collectors.groupingBy(probe -> "hooks/" + probe.owner()));
    }

    private void addMarker(ClassBuilder type, Probe marker) {
        type.withMethodBody(marker.method().replace("()V", ""), MTD_void, ProbeCode.PUBLIC_STATIC, code -> {
            hit(code, marker);
            code.return_();
        });
    }

    private void hit(CodeBuilder code, Probe probe) {
        int index = probes.indexOf(probe);
        if (index >= 0) {
            ProbeCode.hit(code, index);
        }
    }

    /** Adds the recorder and the calls of markers. The file is mapped in the last step of the agent's start. */
    private void connect() throws IOException {
        transform("hooks/java/lang/DetsimMode", ClassTransform.endHandler(ProbeCode::addRecorder));
        prepend("dev/detsim/agent/rewrite/HookCall",
                Map.of("emit(Ldev/detsim/agent/asm/MethodVisitor;)V", ProbeCode::emitMarker));
        prepend("dev/detsim/agent/start/JavaBase",
                Map.of("closeToReflection(Ljava/util/Collection;)V", code -> ProbeCode.map(code, hits())));
        String file = ProbeFile.class.getName().replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(ProbeFile.class.getResourceAsStream("/" + file))) {
            entries.put(file, in.readAllBytes());
        }
    }

    /** Inserts code at the start of the methods with the given signatures. */
    private void prepend(String owner, Map<String, Consumer<CodeBuilder>> prologues) {
        Map<String, Consumer<CodeBuilder>> remaining = new LinkedHashMap<>(prologues);
        transform(owner, (type, member) -> {
            if (member instanceof MethodModel method && prologues.containsKey(Probes.signature(method))) {
                Consumer<CodeBuilder> prologue = Objects.requireNonNull(remaining.remove(Probes.signature(method)));
                type.transformMethod(method, (copy, part) -> {
                    if (part instanceof CodeModel body) {
                        copy.withCode(prologue.andThen(body::forEach));
                    } else {
                        copy.with(part);
                    }
                });
            } else {
                type.with(member);
            }
        });
        if (!remaining.isEmpty()) {
            throw new IllegalStateException(owner + " has no method " + remaining.keySet() + ": update MeasuringAgent");
        }
    }

    private void transform(String owner, ClassTransform transform) {
        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy()));
        entries.compute(owner + ".class",
                (name, content) -> files.transformClass(files.parse(Objects.requireNonNull(content, name)), transform));
    }

    private ClassHierarchyResolver hierarchy() {
        return ClassHierarchyResolver.ofResourceParsing(type -> {
            byte[] hook = entries.get(type.descriptorString().replaceFirst("L(.*);", "hooks/$1.class"));
            return hook == null ? null : new ByteArrayInputStream(hook);
        }).orElse(ClassHierarchyResolver.defaultResolver());
    }

    private void write() throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar())))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        Files.write(hits(), new byte[probes.size() * ProbeCode.FLAGS]);
    }
}
