package dev.detsim.agent;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.InvocationTargetException;

/**
 * The agent's entry: {@code -javaagent:detsim-agent.jar[=options]}, or loaded into a running JVM.
 *
 * <p>Options are separated by commas; each can be given in the environment instead:
 * <ul>
 * <li>{@code cache=dir} ({@code DETSIM_AGENT_CACHE}): where the rewritten classes of each JDK build are kept. The
 * default is {@code detsim} in the user's cache directory ({@code $XDG_CACHE_HOME} or {@code ~/.cache}).
 * <li>{@code statics=on}, {@code off} or {@code auto} ({@code DETSIM_AGENT_STATICS}): whether the static state of classes
 * outside the JDK belongs to the simulated process. {@code auto}, the default, means that it does; but if detsim's API is
 * not on the class path, the agent waits until something else brings it and begins a simulation. A JVM that cannot simulate
 * keeps its classes as they are.
 * <li>{@code points=on}, the default, or {@code off} ({@code DETSIM_AGENT_POINTS}): whether other threads may run before accesses
 * that they can see: volatile fields, monitors, and the JDK's classes for several threads.
 * <li>{@code debug} ({@code DETSIM_AGENT_DEBUG=true}): tells each step of the start, with its time, on standard error
 * and writes every rewritten class below {@code debug} in the cache directory.
 * </ul>
 *
 * <p>Compiled for Java 17, and without a reference to the other classes, so that an older JVM is told in a sentence
 * what is wrong.
 */
public final class DetsimAgent {
    private static final String STARTUP = "dev.detsim.agent.start.Startup";

    private static volatile boolean isOnCommandLine;

    private DetsimAgent() {
    }

    /** Returns whether this JVM was started with the agent, so that no class was loaded before it. */
    public static boolean isOnCommandLine() {
        return isOnCommandLine;
    }

    /** Called by the JVM before {@code main}; a failure ends the JVM with status 1. */
    public static void premain(String options, Instrumentation instrumentation) {
        isOnCommandLine = true;
        try {
            start("run", options, instrumentation);
        } catch (AgentException e) {
            e.print(System.err);
            System.exit(1);
        }
    }

    /** Called in a running JVM; a failure is told on standard error and to whoever attached the agent. */
    public static void agentmain(String options, Instrumentation instrumentation) {
        try {
            start("attach", options, instrumentation);
        } catch (AgentException e) {
            e.print(System.err);
            throw e;
        }
    }

    /** Called when a simulation begins: starts the agent if it waits for one; returns whether it did. */
    public static boolean wake() {
        return (boolean) call("wake", new Class<?>[0]);
    }

    /** The method has the signature of the one that the JVM has called: another one would take longer to link. */
    private static void start(String method, String options, Instrumentation instrumentation) {
        checkJdk(Runtime.version().feature());
        call(method, new Class<?>[] {String.class, Instrumentation.class}, options, instrumentation);
    }

    private static void checkJdk(int feature) {
        try {
            JdkVersion.check(feature);
        } catch (AgentException refused) {
            throw JdkVersion.isNewer(feature)
                    ? new AgentException(refused.getMessage() + '\n' + call("differences", new Class<?>[0])) : refused;
        }
    }

    private static Object call(String method, Class<?>[] parameters, Object... arguments) {
        try {
            return Class.forName(STARTUP).getMethod(method, parameters).invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw AgentException.of(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw AgentException.of(e);
        }
    }
}
