package dev.detsim.agent.rewrite;

import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Adapts slf4j-simple, versions 1.7 and 2, to a JVM with several processes.
 *
 * <p>Its loggers read a static configuration, which only their factory initializes. A node that uses a logger of the test has never called
 * that factory, so each process reads the configuration when it initializes the logger's class.
 */
final class SimpleLoggers {
    private static final Set<String> LOGGERS = Set.of("org/slf4j/simple/SimpleLogger", "org/slf4j/impl/SimpleLogger");
    private static final Set<String> OUTPUTS = Set.of("org/slf4j/simple/OutputChoice", "org/slf4j/impl/OutputChoice");

    private SimpleLoggers() {
    }

    /** Changes a method if it belongs to slf4j-simple and needs it. */
    static void adapt(ClassNode type, MethodNode method) {
        if (LOGGERS.contains(type.name) && method.name.equals(LogCalls.INITIALIZER)) {
            // Releases before 1.7.25 have only the second method.
            String name = type.methods.stream().anyMatch(other -> other.name.equals("lazyInit")) ? "lazyInit" : "init";
            new HookCode(method).beforeReturns(() -> new AbstractInsnNode[] {
                new MethodInsnNode(Opcodes.INVOKESTATIC, type.name, name, "()V", false)});
        } else if (OUTPUTS.contains(type.name) && method.desc.equals("(Ljava/io/PrintStream;)V")) {
            new HookCode(method).first(LogCalls.reportsDestination(method)); // The stream of a log file.
        }
    }
}
