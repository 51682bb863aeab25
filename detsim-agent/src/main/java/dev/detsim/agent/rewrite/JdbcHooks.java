package dev.detsim.agent.rewrite;

import java.util.Set;
import java.util.function.BiPredicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts the hooks through which the search of error handling makes JDBC calls fail. A call can name an interface of JDBC, or any subtype, such
 * as a pool's own class. Like the {@link ObserverHooks}, these add no scheduling point.
 */
public final class JdbcHooks {
    private static final String HOOKS = "java/lang/DetsimJdbcHooks";
    private static final String DATA_SOURCE = "javax/sql/DataSource";
    private static final Set<String> STATEMENTS =
            Set.of("java/sql/Statement", "java/sql/PreparedStatement", "java/sql/CallableStatement");

    private JdbcHooks() {
    }

    /**
     * Inserts the hooks into a method, and returns whether it has changed.
     *
     * @param inherits tells whether a call's method is one that can throw, of a subtype of one of some interfaces
     */
    public static boolean insert(MethodNode method, BiPredicate<MethodInsnNode, Set<String>> inherits) {
        var code = new HookCode(method);
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call && isOfJdbc(call, inherits)) {
                hook(call, code);
            }
        }
        return code.isChanged();
    }

    private static boolean isOfJdbc(MethodInsnNode call, BiPredicate<MethodInsnNode, Set<String>> inherits) {
        Set<String> interfaces = interfacesOf(call);
        return !interfaces.isEmpty() && call.getOpcode() != Opcodes.INVOKESTATIC && inherits.test(call, interfaces);
    }

    /** Returns the interfaces in which a method of this name needs the database, or changes a batch. */
    private static Set<String> interfacesOf(MethodInsnNode call) {
        return switch (call.name) {
            case "getConnection" -> Set.of(DATA_SOURCE);
            case "commit", "prepareStatement", "prepareCall", "setAutoCommit", "setTransactionIsolation" ->
                Set.of("java/sql/Connection");
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate", "executeBatch", "executeLargeBatch",
                    "addBatch", "clearBatch" ->
                STATEMENTS;
            case "next" -> call.desc.equals("()Z") ? Set.of("java/sql/ResultSet") : Set.of();
            default -> Set.of();
        };
    }

    /** The rules in {@code jdbc.txt} cover the calls of {@code getConnection} that name a type of the JDK. */
    private static void hook(MethodInsnNode call, HookCode code) {
        if (!call.name.equals("getConnection")) {
            code.underArguments(call, false, new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "calls",
                    "(Ljava/lang/Object;Ljava/lang/String;)V", false), call.name);
        } else if (!call.owner.equals(DATA_SOURCE) && call.desc.endsWith(";")) {
            code.after(call, new InsnNode(Opcodes.DUP), new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "connected",
                    "(Ljava/lang/Object;)Ljava/lang/Object;", false), new InsnNode(Opcodes.POP));
        }
    }
}
