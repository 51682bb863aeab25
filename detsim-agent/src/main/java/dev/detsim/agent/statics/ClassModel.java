package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The facts about a class that the rewriting of its users needs, read from the class file without loading it. */
final class ClassModel {
    private static final String SWITCH_MAP = "$SwitchMap$";
    private static final Set<FieldKey> CONSTANTS =
            Set.of(new FieldKey("ordinal", "()I"), new FieldKey("name", "()Ljava/lang/String;"));

    final String name;
    final @Nullable String superName;
    final List<String> interfaces;
    final int access;
    final int major;
    /** Its static state stays shared, whatever it is. */
    final boolean keptShared;
    final Map<FieldKey, FieldNode> statics = new LinkedHashMap<>();
    final List<FieldNode> instanceFields = new ArrayList<>();
    final List<MethodNode> constructors = new ArrayList<>();
    /** Its static native methods, each with its descriptor: no code of theirs could initialise the class. */
    final Set<String> natives = new HashSet<>();
    /** The name and descriptor of each method that it declares with code, or as native. */
    final Set<String> concreteMethods = new HashSet<>();
    /** The name and descriptor of each abstract method that it declares. */
    final Set<String> abstractMethods = new HashSet<>();
    /** The number of assignments to each of its fields in its own code. */
    final Map<FieldKey, Integer> assignments = new LinkedHashMap<>();
    @Nullable
    MethodNode initializer;
    /** Whether it is an interface with default methods: classes initialise such an interface. */
    boolean hasDefaultMethods;
    /** Whether its instances are locked by its own methods. */
    boolean locksInstances;
    /** Whether it has methods that are not static. */
    boolean hasInstanceMethods;
    /** Whether it has static methods that others may call. */
    boolean hasStaticMethods;
    /** The host of its nest, which may be itself. */
    String nestHost;
    /** If it is a host: the other members. */
    final List<String> nestMembers = new ArrayList<>();
    /** Its fields with what its own code locks. */
    final Set<FieldKey> locked = new HashSet<>();
    private @Nullable List<Slice> slices;

    ClassModel(String name, @Nullable String superName, List<String> interfaces, int access, int major,
            boolean keptShared) {
        this.name = name;
        this.nestHost = name;
        this.superName = superName;
        this.interfaces = interfaces;
        this.access = access;
        this.major = major;
        this.keptShared = keptShared;
    }

    boolean isInterface() {
        return (access & Opcodes.ACC_INTERFACE) != 0;
    }

    boolean isEnum() {
        return (access & Opcodes.ACC_ENUM) != 0;
    }

    /** Whether only the code around it can use it. */
    boolean isAnonymous() {
        int own = name.lastIndexOf('$') + 1;
        return own > 1 && own < name.length() && Character.isDigit(name.charAt(own));
    }

    /** Whether its own initialiser makes an instance of a class, or calls a static method of it. */
    boolean isUsedByInitializer(String type) {
        for (AbstractInsnNode i = initializer == null ? null : initializer.instructions.getFirst(); i != null; i =
                i.getNext()) {
            if (i instanceof MethodInsnNode call && call.owner.equals(type)
                    && (call.getOpcode() == Opcodes.INVOKESTATIC || call.name.equals(Names.INIT))) {
                return true;
            }
        }
        return false;
    }

    /** Whether it is the class of a constant with a body of its own. */
    boolean isEnumConstantOf(ClassModel other) {
        return isEnum() && other.name.equals(superName);
    }

    /** The table of a switch over an enum, which compilers put into a class of its own. */
    boolean isSwitchMap() {
        return !statics.isEmpty() && statics.keySet().stream().allMatch(f -> f.name().startsWith(SWITCH_MAP));
    }

    /** Whether the JVM gives the field its value. */
    boolean isConstant(FieldKey key) {
        FieldNode field = statics.get(key);
        return field != null && field.value != null && (field.access & Opcodes.ACC_FINAL) != 0;
    }

    /** Whether the field is one of an enum's constants, or the array of them. */
    boolean isEnumPart(FieldKey key) {
        FieldNode field = statics.get(key);
        return isEnum() && field != null && ((field.access & Opcodes.ACC_ENUM) != 0
                || (field.access & Opcodes.ACC_SYNTHETIC) != 0 && field.desc.equals("[L" + name + ";"));
    }

    /** Whether the method is one that an enum has from the JDK, and cannot override, for what a constant is. */
    boolean isOfConstants(FieldKey method) {
        return isEnum() && CONSTANTS.contains(method);
    }

    /** Whether the field is assigned once, by the initialiser, and never again. */
    boolean isAssignedOnce(FieldKey key) {
        FieldNode field = statics.get(key);
        return field != null && (field.access & Opcodes.ACC_FINAL) != 0 && assignments.getOrDefault(key, 0) == 1;
    }

    /** The parts of the initialiser that might run once for all processes. */
    List<Slice> slices() {
        List<Slice> found = slices;
        if (found == null) {
            found = initializer == null ? List.of() : SliceFinder.find(this, initializer);
            slices = found;
        }
        return found;
    }
}
