package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The classes that one loader finds, as seen by one thread. It remembers which classes were asked for, since the answer
 * depends on them.
 */
final class Hierarchy {
    private static final int FIXED = Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL;
    private final ClassStore store;
    private final Set<String> asked;

    Hierarchy(ClassStore store, Set<String> asked) {
        this.store = store;
        this.asked = asked;
    }

    /** The same classes; what is asked is remembered elsewhere. */
    Hierarchy remembering(Set<String> others) {
        return new Hierarchy(store, others);
    }

    /** The names that were asked for. */
    Set<String> asked() {
        return asked;
    }

    /** The model, or null for a class of the JDK, of detsim, or that cannot be found. */
    @Nullable
    ClassModel get(@Nullable String name) {
        if (name == null || name.startsWith("[") || JdkPackages.contains(name)) {
            return null;
        }
        asked.add(name);
        return store.get(name);
    }

    /** The class file of a class outside the JDK, or null. */
    byte @Nullable [] classFile(String name) {
        asked.add(name);
        return store.classFile(name);
    }

    /** The method that is meant by a call, if it is surely that: declared by the class itself, and overridden by none. */
    @Nullable
    MethodNode method(ClassModel owner, FieldKey key) {
        return declared(owner, key)
                .filter(m -> m.name.equals(Names.INIT) || ((m.access | owner.access) & FIXED) != 0)
                .filter(m -> (m.access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT | Opcodes.ACC_SYNCHRONIZED)) == 0)
                .orElse(null);
    }

    /** Returns a method that the class itself declares, as it is in the class file. */
    Optional<MethodNode> declared(ClassModel owner, FieldKey key) {
        byte[] classFile = classFile(owner.name);
        if (classFile == null) {
            return Optional.empty();
        }
        ClassNode node = new ClassNode();
        new ClassReader(classFile).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return node.methods.stream().filter(m -> m.name.equals(key.name()) && m.desc.equals(key.descriptor())).findFirst();
    }

    @Nullable
    ClassModel superOf(ClassModel model) {
        return get(model.superName);
    }

    /** The class that declares the field that is meant by a name in a class (JVMS 5.4.3.2), or null. */
    @Nullable
    ClassModel declaring(ClassModel model, FieldKey key) {
        if (model.statics.containsKey(key)) {
            return model;
        }
        for (String parent : model.interfaces) {
            ClassModel found = declaringIn(get(parent), key);
            if (found != null) {
                return found;
            }
        }
        return declaringIn(superOf(model), key);
    }

    private @Nullable ClassModel declaringIn(@Nullable ClassModel parent, FieldKey key) {
        return parent == null ? null : declaring(parent, key);
    }

    /** Whether the JVM runs no code when it initialises the class: then nobody can tell when that is. */
    boolean isSilent(ClassModel model) {
        ClassModel parent = model.isInterface() ? null : superOf(model);
        return model.initializer == null && (parent == null || isSilent(parent))
                && (model.isInterface() || defaultInterfaces(model).stream().allMatch(i -> i.initializer == null));
    }

    /** Whether a class is another one or a subclass of it: the other is then initialised whenever its code runs. */
    boolean extendsClass(ClassModel model, ClassModel ancestor) {
        for (ClassModel m = model; m != null; m = superOf(m)) {
            if (m.name.equals(ancestor.name)) {
                return true;
            }
        }
        return false;
    }

    /** All superinterfaces with default methods, in the order of JVMS 5.5 step 7. */
    List<ClassModel> defaultInterfaces(ClassModel model) {
        List<ClassModel> found = new ArrayList<>();
        collect(model, found);
        return found;
    }

    private void collect(ClassModel model, List<ClassModel> found) {
        for (String name : model.interfaces) {
            ClassModel parent = get(name);
            if (parent != null) {
                collect(parent, found);
                if (parent.hasDefaultMethods && !found.contains(parent)) {
                    found.add(parent);
                }
            }
        }
    }
}
