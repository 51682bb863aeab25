package java.lang;

/** The static fields of the JDK in a simulated process. */
public abstract class DetsimProcess {
    /** A field begins with what it is outside worlds. */
    public static final int SAME = 0;
    /** The field begins with null. */
    public static final int NONE = 1;
    /** The field begins with a copy of the collection that it has outside worlds. */
    public static final int COPY = 2;
    /** The field begins with a new object of the same class. */
    public static final int NEW = 3;
    /** The field begins with a value that the process knows. */
    public static final int SPECIAL = 4;
    /** The flag begins with false. */
    public static final int NO_FLAG = 5;
    /** The number begins with 0. */
    public static final int NO_NUMBER = 6;

    /** The field begins with what the initialiser of its class sets in this process. */
    public static final int INITIAL = 7;

    /** The ID of a process's first helper program. It is larger than the ID of any simulated process. */
    public static final long FIRST_CHILD_PID = 4_000_000;

    /** What it has of simulated native libraries; null before it has used any. Set by the core. */
    public Object natives;
    /** Stands for it in the records of native memory; null before it has allocated any. Set by the core. */
    public Object nativeHeap;
    /** The state of its Logback. Set by the core. */
    public DetsimLogging logging;
    /** What it does when it gets signals. */
    public final DetsimSignals signals = new DetsimSignals();

    protected DetsimProcess() {
    }

    /** Returns its copies of the JDK's static fields. */
    public abstract DetsimStaticFields fields();

    /** Runs an action in real mode when the process has ended and none of its threads is left, unless the world ends first. */
    public abstract void whenGone(Runnable action);

    /** The process id. */
    public abstract long pid();

    /** Returns its running helper programs, in the order of their starts. */
    public abstract Process[] children();

    /** The host that it runs on. */
    public abstract String hostName();

    /** The start of the process, in milliseconds since 1970. */
    public abstract long startMillis();
}
