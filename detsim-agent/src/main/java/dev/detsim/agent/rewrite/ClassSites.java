package dev.detsim.agent.rewrite;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Names the scheduling points of one class, as plans spell them: {@code read seats #1 in com.example.Desk.take(int)}. The id of a site is a
 * hash of its name, so a plan needs no table to find it. {@link #table} serves the other direction.
 *
 * <p>
 * The sites of a lambda belong to the method that creates it, because the compiler renumbers lambdas when one is added.
 */
public final class ClassSites {
    private final String owner;
    private final String className;
    /** The method that creates each lambda, by the lambda's name and descriptor. */
    private final Map<String, MethodNode> creators = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final StringBuilder table = new StringBuilder();
    private String lastMethod = "";

    /** Prepares the names for the methods of a class. */
    public ClassSites(ClassNode type) {
        this(type.name, type.name, type);
    }

    /**
     * Prepares the names for a class that the JDK has generated, whose own name differs between JVMs.
     *
     * @param name  the internal name that stands for it in plans
     * @param owner the internal name that the numbers in older plans were computed from
     */
    public ClassSites(String name, String owner, ClassNode type) {
        this.owner = owner;
        className = word(name.replace('/', '.'));
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode i : method.instructions) {
                if (i instanceof InvokeDynamicInsnNode call && call.bsmArgs.length > 1
                        && call.bsmArgs[1] instanceof Handle body && body.getOwner().equals(type.name)
                        && !method.name.equals("$deserializeLambda$")) {
                    creators.putIfAbsent(body.getName() + body.getDesc(), method);
                }
            }
        }
    }

    /** Returns the numbering for the points of a method. */
    public SiteIds of(MethodNode method, AccessLevel level) {
        return new SiteIds(this, name(enclosing(method)), (owner + '.' + method.name + method.desc).hashCode(), level);
    }

    /** Adds the site that {@code DetsimAccessPoints.beforeInitializing} visits. */
    public void addInitialization() {
        add("<clinit>()", "initialize", owner.replace('/', '.').hashCode());
    }

    /**
     * Returns the names of all sites, or an empty text if there are none. The first line names the class. Each further line names a method,
     * and then has two fields for each site: its operation with the index, and its number in older plans, in base 36. Tabs separate the fields.
     */
    public String table() {
        return table.isEmpty() ? "" : className + table;
    }

    /** Adds a site, and returns its id. */
    int add(String method, String operation, int formerId) {
        String indexed = operation + " #" + counts.merge(method + operation, 1, Integer::sum);
        if (!method.equals(lastMethod)) {
            table.append('\n').append(method);
            lastMethod = method;
        }
        table.append('\t').append(indexed).append('\t').append(Integer.toString(formerId, Character.MAX_RADIX));
        return (indexed + " in " + className + '.' + method).hashCode() << 1;
    }

    /** The number of steps is bounded, because generated methods may refer to each other. */
    private MethodNode enclosing(MethodNode method) {
        MethodNode outer = method;
        for (int step = 0; step < creators.size() && isLambda(outer); step++) {
            outer = creators.getOrDefault(outer.name + outer.desc, outer);
        }
        return outer;
    }

    /** Kotlin does not mark its lambdas as synthetic. */
    private static boolean isLambda(MethodNode method) {
        return (method.access & Opcodes.ACC_SYNTHETIC) != 0 || method.name.contains("$lambda");
    }

    private static String name(MethodNode method) {
        if (method.name.equals("$clinit")) {
            return "<clinit>()";
        }
        StringBuilder name = new StringBuilder(method.name).append('(');
        String separator = "";
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            name.append(separator).append(simpleName(parameter.getClassName()));
            separator = ",";
        }
        return word(name.append(')').toString());
    }

    static String simpleName(String type) {
        return type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('/')) + 1);
    }

    /** Replaces the characters that would split a name in a plan, or that UTF-8 cannot encode. Kotlin allows spaces in names. */
    static String word(String name) {
        StringBuilder word = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
            int next = name.codePointAt(i);
            boolean isUnfit = Character.isSpaceChar(next) || Character.isISOControl(next) || next == '\uFEFF'
                    || Character.getType(next) == Character.SURROGATE;
            word.appendCodePoint(isUnfit ? '_' : next);
        }
        return word.toString();
    }
}
