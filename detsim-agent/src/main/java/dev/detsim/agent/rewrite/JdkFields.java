package dev.detsim.agent.rewrite;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.jdk.SystemClasses;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the declarations of fields in the class files of the JDK and of the class path. */
final class JdkFields {
    private static final Map<String, Declarations> CLASSES = new ConcurrentHashMap<>();

    private JdkFields() {
    }

    /** The modifiers of a class's own fields, by name. */
    private record Declarations(@Nullable String superclass, Map<String, Integer> access) {
    }

    /** Returns the field that a class declares or inherits from a superclass. */
    static Optional<DeclaredField> find(String type, String name) {
        for (String owner = type; owner != null;) {
            Declarations fields = CLASSES.get(owner);
            if (fields == null) {
                fields = read(owner);
                CLASSES.put(owner, fields);
            }
            Integer access = fields.access.get(name);
            if (access != null) {
                return Optional.of(new DeclaredField(owner, name, access));
            }
            owner = fields.superclass;
        }
        return Optional.empty();
    }

    private static Declarations read(String type) {
        byte[] classFile = SystemClasses.hasPackageOf(type) ? SystemClasses.read(type)
                : ClassFileReader.read(ClassLoader.getSystemClassLoader(), type);
        if (classFile == null) {
            return new Declarations(null, Map.of());
        }
        var fields = new HashMap<String, Integer>(); // never iterated
        var reader = new ClassReader(classFile);
        reader.accept(new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable FieldVisitor visitField(int access, String name, String descriptor,
                    @Nullable String signature, @Nullable Object value) {
                fields.put(name, access);
                return null;
            }
        }, ClassReader.SKIP_CODE);
        return new Declarations(reader.getSuperName(), fields);
    }
}
