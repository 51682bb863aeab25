package dev.detsim.agent.rewrite;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The {@link CalleeHooks} and {@link OrderHooks} of the JDK's classes. Every class has the latter, apart from the JVM's own infrastructure: a program may rely on any monitor
 * or volatile field in the JDK, for example when its own code is called under that monitor.
 */
public final class JdkRaceHooks {
    /**
     * Prefixes of classes that run below the simulated threads, or that only fill caches for the whole JVM. They hold no state of a program, and their
     * edges would hide races in whichever run happens to fill the cache.
     */
    private static final List<String> INFRASTRUCTURE = List.of("java/lang/Detsim", "java/lang/Class$",
            "java/lang/VirtualThread$", "java/lang/invoke/", "java/lang/ref/", "java/lang/reflect/",
            "java/nio/charset/", "java/time/", "jdk/internal/jimage/", "jdk/internal/loader/",
            "jdk/internal/misc/Unsafe", "jdk/internal/ref/", "jdk/internal/reflect/", "jdk/internal/vm/",
            "sun/invoke/", "sun/reflect/", "sun/util/");
    /** The methods of {@code VirtualThread} that access the interrupt status; the others implement the scheduling. */
    private static final Set<String> INTERRUPTION = Set.of("interrupt", "isInterrupted", "getAndClearInterrupt");
    private static final String FIELD_HANDLES = "java/lang/invoke/DirectMethodHandle";
    private static final int UNTOUCHABLE = Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT;
    private static final Set<String> PACKAGES = RaceHooks.ON ? packages() : Set.of();

    private JdkRaceHooks() {
    }

    private static Set<String> packages() {
        Set<String> all = new HashSet<>();
        for (Module module : ModuleLayer.boot().modules()) {
            if (module.getName().startsWith("java.") || module.getName().startsWith("jdk.")) {
                for (String name : module.getPackages()) {
                    all.add(name.replace('.', '/') + '/');
                }
            }
        }
        return all;
    }

    /** Whether a class, by its internal name, is one of the JDK that may have them in this JVM. */
    public static boolean concern(String name) {
        return RaceHooks.ON && PACKAGES.contains(name.substring(0, name.lastIndexOf('/') + 1))
                && (orders(name) || isWatched(name));
    }

    private static boolean isWatched(String name) {
        return DetsimRaceFrames.isWatched(name.replace('/', '.'));
    }

    private static boolean orders(String name) {
        for (String prefix : INFRASTRUCTURE) {
            if (name.startsWith(prefix)) {
                return passesData(name);
            }
        }
        return !name.equals("java/lang/Class");
    }

    /** The exceptions to {@link #INFRASTRUCTURE}. Only the implementation of a VarHandle knows which object it accesses. */
    private static boolean passesData(String name) {
        return name.startsWith("java/lang/invoke/VarHandle") && name.contains("s$")
                || name.equals("java/lang/ref/ReferenceQueue") || name.equals(FIELD_HANDLES);
    }

    /** Whether it has any. */
    static boolean concern(String name, byte[] classFile) {
        return concern(name)
                && insert(read(classFile, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES), new Fallbacks(name));
    }

    /** Such a class with its hooks. */
    static byte[] insert(byte[] classFile, Fallbacks fallbacks) {
        ClassNode type = read(classFile, ClassReader.EXPAND_FRAMES);
        if (!insert(type, fallbacks)) {
            return classFile;
        }
        // The constant pool keeps its order. Otherwise the JVM searches it for each constant when it redefines the class.
        ClassWriter writer = new ClassWriter(new ClassReader(classFile), ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static ClassNode read(byte[] classFile, int options) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, options);
        return type;
    }

    private static boolean insert(ClassNode type, Fallbacks fallbacks) {
        boolean changed = false;
        boolean isWatched = isWatched(type.name);
        for (MethodNode method : type.methods) {
            RaceFallbacks.Hooks hooks = fallbacks.raceHooks(method.name, method.desc);
            if ((method.access & UNTOUCHABLE) == 0 && hooks != RaceFallbacks.Hooks.NONE) {
                HookCode code = new HookCode(method);
                if (!method.name.equals("<clinit>")) {
                    insert(type, method, code, isWatched && hooks == RaceFallbacks.Hooks.ALL);
                } else if (isWatched) {
                    new JdkContracts(type, method, code).insertInitializer();
                }
                changed |= code.isChanged();
            }
        }
        return changed;
    }

    private static void insert(ClassNode type, MethodNode method, HookCode code, boolean isWatched) {
        AbstractInsnNode[] instructions = method.instructions.toArray();
        JdkContracts contracts = new JdkContracts(type, method, code);
        if (isWatched) {
            CalleeHooks accesses = new CalleeHooks(method, code, RaceHooks.Watched.JDK, JdkRaceHooks::declaration);
            int constructed = method.name.equals("<init>") ? Constructors.afterSuper(instructions) : 0;
            for (int i = constructed; i < instructions.length; i++) {
                accesses.insert(instructions[i]);
            }
            accesses.finish(type);
        }
        if (type.name.equals(FIELD_HANDLES)) {
            insertFieldHandles(method, code);
        } else if (contracts.orders()
                && (!type.name.equals("java/lang/VirtualThread") || INTERRUPTION.contains(method.name))) {
            new OrderHooks(type, method, code, JdkRaceHooks::declaration, RaceHooks.Watched.JDK)
                    .insert(instructions);
        }
        contracts.insert();
        LogCalls.insert(type, method, code);
        if (type.name.equals("java/lang/ClassValue")) {
            insertComputation(method, code);
        }
    }

    /**
     * Method handles for fields, and therefore reflection, access the field in generated code. That code first passes the handle to {@code
     * fieldOffset} and then the object to {@code checkBase}; for a static field, {@code staticBase} does both.
     */
    private static void insertFieldHandles(MethodNode method, HookCode code) {
        if (method.name.equals("fieldOffset") || method.name.equals("staticBase")) {
            code.first(new VarInsnNode(Opcodes.ALOAD, 0), OrderHooks.hook("fieldHandle"));
        }
        if (method.name.equals("checkBase") || method.name.equals("staticBase")) {
            for (AbstractInsnNode i : method.instructions.toArray()) {
                if (i.getOpcode() == Opcodes.ARETURN) {
                    code.onTop(i, OrderHooks.hook("fieldBase"));
                }
            }
        }
    }

    /** {@code ClassValue} publishes a value through a final field. Each {@code get} reads its volatile version, and so acquires this release. */
    private static void insertComputation(MethodNode method, HookCode code) {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof MethodInsnNode call && call.name.equals("computeValue")) {
                code.after(call, new VarInsnNode(Opcodes.ALOAD, 0), OrderHooks.hook("release"));
            }
        }
    }

    private static DeclaredField declaration(FieldInsnNode field) {
        return JdkFields.find(field.owner, field.name).orElse(new DeclaredField(field.owner, field.name, 0));
    }
}
