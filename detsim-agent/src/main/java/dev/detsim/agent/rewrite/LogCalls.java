package dev.detsim.agent.rewrite;

import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Marks the entry points of logging libraries, for two purposes. {@code DetsimLogCalls} makes such calls free. The race detector takes no
 * order from them, because no library promises that one call happens before another, whatever locks it takes.
 */
public final class LogCalls {
    private static final String FREE_CALLS = "java/lang/DetsimLogCalls";
    private static final String UNORDERED_CALLS = "java/lang/DetsimUnorderedCalls";
    private static final Pattern LIBRARIES = Pattern.compile(DetsimLogCalls.LIBRARIES);
    /** The packages that a log statement can use: for loggers, levels, markers, messages and diagnostic contexts. */
    private static final String API = "(org/slf4j|org/apache/logging/slf4j|org/apache/commons/logging|org/jboss/logging"
            + "|org/apache/logging/log4j/(message|spi|util))/.+|(org/apache/logging/log4j|org/tinylog)/[^/]+"
            + "|org/apache/log4j/(Level|Priority|NDC)";
    /** The loggers in the other packages. The rest of those packages configures the library, or runs its own threads. */
    private static final String LOGGERS = "java/util/logging/Logger|(ch/qos/logback|org/apache/logging|org/apache/log4j"
            + "|org/jboss/logmanager|org/tinylog)"
            + "/.*(Logger|Log|Category|LoggerFactory|LogFactory|LogManager|EventBuilder|LogBuilder|MDC|ThreadContext)";
    private static final Pattern ENTRY_POINTS = Pattern.compile(API + "|" + LOGGERS);
    /** Log4j 2 attaches appenders to this class, too. */
    private static final String LOGGER_CONFIG = "org/apache/logging/log4j/core/config/LoggerConfig";
    /** A thread can hand over an appender or a handler through these methods. */
    private static final Pattern CONFIGURATION = Pattern.compile("<init>|.*clinit.*|.*(Appender|Handler|Filter)s?");
    private static final Pattern ADDS_APPENDER = Pattern.compile("add(Appender|Handler)\\(L.*");
    /** The method that initializes a class in each process. */
    static final String INITIALIZER = "$clinit";

    private LogCalls() {
    }

    /** Returns whether the class with this internal name gets the hooks of {@code DetsimLogCalls}. */
    public static boolean concern(String name) {
        return ENTRY_POINTS.matcher(name).matches() || name.equals(LOGGER_CONFIG);
    }

    /** Returns such a class with its hooks. */
    static byte[] insertFreeCalls(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassNode type = new ClassNode();
        reader.accept(type, ClassReader.EXPAND_FRAMES);
        for (MethodNode method : type.methods) {
            if (method.instructions.size() > 0) {
                SimpleLoggers.adapt(type, method);
                insertFreeCall(type, method);
            }
        }
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void insertFreeCall(ClassNode type, MethodNode method) {
        HookCode code = new HookCode(method);
        if (isEntryPoint(type, method) || createsPartOfStatement(type, method)) {
            code.wrap(type, hook(FREE_CALLS, "enter"), () -> hook(FREE_CALLS, "exit"), false);
        } else if (method.name.equals("getAppender")) {
            code.first(hook(FREE_CALLS, "sharesAppender"));
        } else if (ADDS_APPENDER.matcher(method.name + method.desc).matches()) {
            code.first(hook(FREE_CALLS, "sharesAppender"));
            code.first(reportsDestination(method));
        }
    }

    /** A log statement can construct a message, or be the first to use a class such as {@code Level}. */
    private static boolean createsPartOfStatement(ClassNode type, MethodNode method) {
        boolean isPublicConstructor = method.name.equals("<init>") && (method.access & Opcodes.ACC_PUBLIC) != 0;
        return (isPublicConstructor || method.name.equals(INITIALIZER)) && type.name.matches(API);
    }

    /** Returns code that reports the first parameter of a method as a destination of log messages. */
    static AbstractInsnNode[] reportsDestination(MethodNode method) {
        return new AbstractInsnNode[] {
            new VarInsnNode(Opcodes.ALOAD, (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0),
            new MethodInsnNode(Opcodes.INVOKESTATIC, FREE_CALLS, "addsDestination", "(Ljava/lang/Object;)V", false)};
    }

    /**
     * Lets free calls skip the scheduling points of a method, if it belongs to a logging library. The project's own classes, and those
     * that {@code detsim.memory} names, keep their points.
     */
    public static void markSites(String owner, MethodNode method, AccessLevel level, IntPredicate isSite) {
        if (level == AccessLevel.OWN || level == AccessLevel.MEMORY || !LIBRARIES.matcher(owner).matches()) {
            return;
        }
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof LdcInsnNode constant && constant.cst instanceof Integer site && isSite.test(site)) {
                method.instructions.insert(i,
                        new MethodInsnNode(Opcodes.INVOKESTATIC, FREE_CALLS, "site", "(I)I", false));
            }
        }
    }

    /** Inserts the race detector's hooks, outside all its others. */
    static void insert(ClassNode type, MethodNode method, HookCode code) {
        if (isEntryPoint(type, method)) {
            code.wrap(type, hook(UNORDERED_CALLS, "enterLogger"), () -> hook(UNORDERED_CALLS, "exit"), false);
        }
    }

    private static boolean isEntryPoint(ClassNode type, MethodNode method) {
        return (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_PUBLIC
                && ENTRY_POINTS.matcher(type.name).matches() && !CONFIGURATION.matcher(method.name).matches();
    }

    private static AbstractInsnNode[] hook(String owner, String name) {
        return new AbstractInsnNode[] {new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, "()V", false)};
    }
}
