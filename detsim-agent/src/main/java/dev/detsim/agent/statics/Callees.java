package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.Callee;
import dev.detsim.agent.rewrite.JdkCalls;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Resolves calls through the application's class hierarchy (JVMS 5.4.3.3), to find those that run a method inherited from the JDK. */
final class Callees {
    private static final String OBJECT = "java/lang/Object";
    private final Function<String, @Nullable ClassModel> classes;

    /** Uses a function that returns the model of an application class, or null for any other name. */
    Callees(Function<String, @Nullable ClassModel> classes) {
        this.classes = classes;
    }

    Callee of(MethodInsnNode call) {
        if (call.owner.startsWith("[")) {
            return new Callee.Jdk(OBJECT);
        }
        if (JdkPackages.contains(call.owner)) {
            return new Callee.Jdk(call.owner);
        }
        // A name that begins with $ was added by detsim or by a coverage tool, and is missing from the model.
        boolean isNeverInherited = call.name.equals(Names.INIT) || call.name.startsWith("$")
                || call.name.startsWith("lambda$") || Names.isHolder(call.owner);
        ClassModel owner = isNeverInherited || !hasOnlyJdkTypes(call.desc) ? null : classes.apply(call.owner);
        if (owner == null) {
            return Callee.Other.APPLICATION;
        }
        String signature = call.name + call.desc;
        if (owner.isInterface()) {
            return call.getOpcode() == Opcodes.INVOKEINTERFACE ? ofInterface(owner, signature)
                    : Callee.Other.APPLICATION;
        }
        List<ClassModel> chain = superclasses(owner);
        String base = statefulBase(chain);
        return base == null || isDeclared(chain, signature) ? Callee.Other.APPLICATION : new Callee.Jdk(base);
    }

    private Callee ofInterface(ClassModel owner, String signature) {
        Set<ClassModel> all = interfaces(List.of(owner));
        all.add(owner);
        if (all.stream().anyMatch(type -> type.abstractMethods.contains(signature))) {
            return Callee.Other.DECLARED_INTERFACE;
        }
        boolean extendsJdk = all.stream().flatMap(type -> type.interfaces.stream())
                .anyMatch(name -> JdkPackages.contains(name) && JdkCalls.PRODUCT.ofClass(name) != JdkCalls.Kind.NEVER);
        return extendsJdk && all.stream().noneMatch(type -> type.concreteMethods.contains(signature))
                ? Callee.Other.INHERITED_INTERFACE : Callee.Other.APPLICATION;
    }

    /**
     * Returns whether a class implements a method of an application interface by inheriting it from a stateful JDK class, as in
     * {@code class Hits extends LongAdder implements Counter}.
     */
    boolean implementsByInheritance(ClassModel type) {
        if ((type.access & Opcodes.ACC_ABSTRACT) != 0) {
            return false;
        }
        List<ClassModel> chain = superclasses(type);
        if (statefulBase(chain) == null) {
            return false;
        }
        Set<ClassModel> interfaces = interfaces(chain);
        return interfaces.stream().flatMap(declaring -> declaring.abstractMethods.stream())
                .anyMatch(signature -> Stream.concat(chain.stream(), interfaces.stream())
                        .noneMatch(other -> other.concreteMethods.contains(signature)));
    }

    /** Returns the nearest JDK superclass, or null if it is unknown or has no state of its own. */
    private static @Nullable String statefulBase(List<ClassModel> chain) {
        String base = chain.getLast().superName;
        return base == null || !JdkPackages.contains(base) || base.equals("java/lang/Enum")
                || base.equals("java/lang/Record") || JdkCalls.PRODUCT.ofClass(base) == JdkCalls.Kind.OBJECT ? null
                        : base;
    }

    private static boolean isDeclared(List<ClassModel> chain, String signature) {
        return chain.stream().anyMatch(
                type -> type.concreteMethods.contains(signature) || type.abstractMethods.contains(signature));
    }

    /** Returns the class and its application superclasses. */
    private List<ClassModel> superclasses(ClassModel type) {
        List<ClassModel> chain = new ArrayList<>();
        for (ClassModel c = type; c != null && !chain.contains(c); c =
                c.superName == null ? null : classes.apply(c.superName)) {
            chain.add(c);
        }
        return chain;
    }

    /** Returns the application interfaces that these types extend or implement, directly or not. */
    private Set<ClassModel> interfaces(List<ClassModel> types) {
        Set<ClassModel> found = new LinkedHashSet<>();
        types.forEach(type -> addInterfaces(type, found));
        return found;
    }

    private void addInterfaces(ClassModel type, Set<ClassModel> found) {
        for (String name : type.interfaces) {
            ClassModel parent = classes.apply(name);
            if (parent != null && found.add(parent)) {
                addInterfaces(parent, found);
            }
        }
    }

    /** No JDK method mentions an application type, so most calls are settled without reading a class. */
    private static boolean hasOnlyJdkTypes(String descriptor) {
        return Stream.concat(Stream.of(Type.getArgumentTypes(descriptor)), Stream.of(Type.getReturnType(descriptor)))
                .map(type -> type.getSort() == Type.ARRAY ? type.getElementType() : type)
                .allMatch(type -> type.getSort() != Type.OBJECT || JdkPackages.contains(type.getInternalName()));
    }
}
