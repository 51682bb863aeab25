package dev.detsim.agent.rewrite;

import dev.detsim.agent.jdk.JdkImage;
import dev.detsim.agent.rewrite.JdkCalls.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the volatile, atomic and synchronized state of the running JDK's public classes, from their bytecode. */
final class JdkState {
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
    private final JdkImage image = JdkImage.running();
    private final Map<String, ClassNode> classes = new HashMap<>();

    /**
     * Returns the state that the rules leave without a scheduling point in a library. An entry is {@code class.method} for a method that
     * synchronizes or accesses such a field, and {@code class} for a class that has such state, but no method that is a point.
     */
    List<String> uncovered(JdkCalls rules) {
        List<String> found = new ArrayList<>();
        exportedClasses().map(this::read).filter(type -> (type.access & Opcodes.ACC_PUBLIC) != 0)
                .forEach(type -> found.addAll(uncovered(type, rules)));
        return found.stream().distinct().sorted().toList();
    }

    private List<String> uncovered(ClassNode type, JdkCalls rules) {
        List<MethodNode> methods = withHiddenSuperclasses(type).flatMap(owner -> owner.methods.stream()).toList();
        List<MethodNode> visible = methods.stream()
                .filter(method -> (method.access & VISIBLE) != 0 && !method.name.startsWith("<")).toList();
        List<String> missed = visible.stream()
                .filter(method -> usesState(method) && !covers(rules.ofCall(type.name, method.name)))
                .map(method -> type.name + "." + method.name).toList();
        boolean hasState = methods.stream().anyMatch(this::usesState)
                || withHiddenSuperclasses(type).flatMap(owner -> owner.fields.stream()).anyMatch(JdkState::isState);
        boolean hasPoint = visible.stream().anyMatch(method -> covers(rules.ofCall(type.name, method.name)));
        return missed.isEmpty() && hasState && !hasPoint && !visible.isEmpty() ? List.of(type.name) : missed;
    }

    private static boolean covers(Kind kind) {
        return kind == Kind.ALWAYS || kind == Kind.FREQUENT || kind == Kind.RELEASE;
    }

    private Stream<ClassNode> withHiddenSuperclasses(ClassNode type) {
        ClassNode parent = type.superName == null ? null : read(type.superName);
        return parent == null || (parent.access & Opcodes.ACC_PUBLIC) != 0 ? Stream.of(type)
                : Stream.concat(Stream.of(type), withHiddenSuperclasses(parent));
    }

    private boolean usesState(MethodNode method) {
        return (method.access & Opcodes.ACC_SYNCHRONIZED) != 0
                || !method.name.startsWith("<") && Stream.of(method.instructions.toArray()).anyMatch(this::usesState);
    }

    private boolean usesState(AbstractInsnNode instruction) {
        return switch (instruction) {
            case FieldInsnNode access -> read(access.owner).fields.stream()
                    .anyMatch(field -> field.name.equals(access.name) && isState(field));
            case MethodInsnNode call -> call.owner.startsWith(CONCURRENT + "atomic/")
                    || call.owner.startsWith(CONCURRENT + "locks/") || call.name.endsWith("Volatile")
                    || call.name.startsWith("compareAnd");
            default -> instruction.getOpcode() == Opcodes.MONITORENTER;
        };
    }

    private static boolean isState(FieldNode field) {
        return (field.access & Opcodes.ACC_VOLATILE) != 0
                || field.desc.startsWith("L" + CONCURRENT) && !field.desc.endsWith("/TimeUnit;");
    }

    private ClassNode read(String name) {
        return classes.computeIfAbsent(name, _ -> {
            ClassNode type = new ClassNode();
            new ClassReader(Objects.requireNonNull(image.classFile(name), name)).accept(type,
                    ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return type;
        });
    }

    /** Returns the internal names of the classes in the packages that the JDK exports to all. */
    private Stream<String> exportedClasses() {
        return ModuleLayer.boot().modules().stream().map(Module::getDescriptor)
                .flatMap(module -> module.exports().stream().filter(export -> !export.isQualified())
                        .flatMap(export -> classesOf(module, export.source().replace('.', '/'))));
    }

    private Stream<String> classesOf(ModuleDescriptor module, String directory) {
        try (Stream<Path> files = Files.list(image.modules().resolve(module.name()).resolve(directory))) {
            return files.map(file -> String.valueOf(file.getFileName())).filter(name -> name.endsWith(".class"))
                    .map(name -> directory + "/" + name.replace(".class", "")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
