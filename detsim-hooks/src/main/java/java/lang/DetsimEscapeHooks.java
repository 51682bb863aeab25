package java.lang;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.net.SocketImpl;
import jdk.internal.misc.Unsafe;
import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;
import sun.nio.ch.NioSocketImpl;
import sun.nio.ch.SelChImpl;

/**
 * The hooks of calls that are not simulated. In a world they throw an error that names the call; outside they do
 * nothing. The hooks at the end count the uses of real resources, see {@link DetsimRealResources}.
 */
public final class DetsimEscapeHooks {
    private DetsimEscapeHooks() {
    }

    /** Head of a method that is refused under this name. Native libraries that are let in may link foreign functions. */
    public static void refused(String call) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null && !(call.startsWith("java.lang.foreign") && DetsimNatives.isAskedByAdmitted())) {
            throw w.refuse(call);
        }
    }

    /** {@code System.load}. */
    public static boolean load(Runtime runtime, Class<?> caller, String file) {
        if (DetsimWorld.current() == null || DetsimOrigin.isJdk(caller)) {
            return false;
        }
        checkAdmitted(caller, "java.lang.System.load(\"" + file + "\")");
        DetsimNatives.load(runtime, caller, file);
        return true;
    }

    /** {@code SQLiteJDBCLoader.initialize}: worlds have a copy of the library. */
    @CallerSensitive
    public static boolean loadSqlite() {
        DetsimNatives.simulate(Reflection.getCallerClass(), "org/sqlite/native/Linux/x86_64/libsqlitejdbc.so");
        return true;
    }

    /** {@code StubLoader.load} of jffi, with which programs load libraries without native methods. */
    @CallerSensitive
    public static void loadJffi() {
        DetsimNatives.simulate(Reflection.getCallerClass(), "jni/x86_64-Linux/libjffi-1.2.so");
    }

    /** Whether jnr may write machine code that calls such libraries, behind jffi's back. */
    public static boolean hasAssembler() {
        return false;
    }

    /** {@code NativeLibraryLoader.loadLibrary} of RocksDB. */
    public static void loadRocksDb(Object loader, String directory) {
        DetsimNatives.simulate(loader.getClass(), "librocksdbjni-linux64.so");
    }

    /** It has loaded a library, in real mode. */
    public static void loaded(Runtime runtime, Class<?> caller, String file) {
        if (!DetsimOrigin.isJdk(caller) && DetsimNatives.admits(caller.getName())) {
            DetsimNatives.loaded(caller, file);
        }
    }

    /** {@code System.loadLibrary}. */
    public static boolean loadLibrary(Runtime runtime, Class<?> caller, String name) {
        if (DetsimWorld.current() == null || DetsimOrigin.isJdk(caller)) {
            return false;
        }
        checkAdmitted(caller, "java.lang.System.loadLibrary(\"" + name + "\")");
        DetsimNatives.loadInstalled(runtime, caller, name);
        return true;
    }

    /**
     * The JDK loads its own libraries in real mode. Native code of others does as it likes, so that a node does not have it unless it is
     * let in: a program that can do without it does.
     */
    private static void checkAdmitted(Class<?> caller, String call) {
        if (!DetsimNatives.admits(caller.getName())) {
            String advice = call.contains("netty_transport_native")
                    ? "It would open real sockets, so configure the program to use Netty's NIO transport"
                    : call.contains("netty_tcnative")
                            ? "It does not load there even if it is allowed, so configure the program to use SslProvider.JDK"
                            : "If the program cannot do without it, let it in by -Ddetsim.natives="
                                    + caller.getPackageName()
                                    + ". or put it behind an interface of your own, and give the simulation another one";
            throw new UnsatisfiedLinkError(
                    call + ": this native library is not let into a simulation, as what it does is real. " + advice);
        }
    }

    /**
     * Result of {@code Module.isNativeAccessEnabled}, by which libraries such as Netty choose between foreign functions and Java. In a JVM it
     * becomes true with the first native library, so that a world would depend on those before it.
     */
    public static boolean nativeAccess(boolean enabled) {
        return DetsimWorld.current() == null ? enabled : DetsimNatives.isAskedByAdmitted();
    }

    /** {@code System.console}: a node has no terminal. */
    public static Object noConsole() {
        return null;
    }

    /** {@code Runtime.runFinalization}: nothing is finalized in a world. */
    public static boolean runFinalization(Runtime runtime) {
        return DetsimWorld.current() != null;
    }

    /** {@code CleanerImpl.run}, which ignores all errors, also that of a dead thread: nothing is cleaned in a world. */
    public static boolean clean(Object cleaner) {
        return DetsimWorld.current() != null;
    }

    /** Before the return of {@code VirtualThread}'s constructor. */
    public static void made(Object vehicle, Object scheduler, String name, int characteristics, Runnable task) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null && scheduler != w) {
            throw w.refuse("a virtual thread with a custom scheduler");
        }
    }

    // ---- real resources that are used outside the escape that opened them

    /** Private fields of the JDK, looked up at the first use. */
    private static final class Fields {
        static final Unsafe U = Unsafe.getUnsafe();
        static final long SOCKET = U.objectFieldOffset(SocketImpl.class, "fd");
        static final long LISTENER = U.objectFieldOffset(ServerSocket.class, "impl");
        static final long SOURCE = U.objectFieldOffset(FilterInputStream.class, "in");
        static final long ASYNC_SOCKET = DetsimMembers.offset("sun.nio.ch.AsynchronousSocketChannelImpl", "fd");
        static final long ASYNC_FILE = DetsimMembers.offset("sun.nio.ch.AsynchronousFileChannelImpl", "fdObj");

        static FileDescriptor descriptor(Object o, long offset) {
            return (FileDescriptor) U.getReference(o, offset);
        }
    }

    /** Exit of the constructor of a file descriptor or a watch service. */
    public static void opened(Object resource) {
        DetsimRealResources.opened(resource);
    }

    /** Exit of the constructor of a selector. */
    public static void openedSelector(Object selector, Object provider) {
        DetsimRealResources.opened(selector);
    }

    /** Result of {@code ProcessBuilder.start}. */
    public static Process started(Process process) {
        DetsimRealResources.opened(process);
        DetsimRealResources.opened(process.getInputStream());
        DetsimRealResources.opened(process.getErrorStream());
        return process;
    }

    /** A file descriptor, selector, watch service or process is used. */
    public static void use(Object resource) {
        DetsimRealResources.use(resource);
    }

    /** The descriptor of a file is used. */
    public static FileDescriptor useDescriptor(FileDescriptor fd) {
        DetsimRealResources.use(fd);
        return fd;
    }

    /** The descriptor of a socket is used. */
    public static FileDescriptor useSocket(FileDescriptor fd) {
        DetsimRealResources.useSocket(fd);
        return fd;
    }

    /** The implementation of a {@code java.net.Socket} reads or writes. */
    public static void useSocketImpl(Object impl) {
        if (DetsimMode.inWorld()) {
            DetsimRealResources.useSocket(Fields.descriptor(impl, Fields.SOCKET));
        }
    }

    /** The socket of a {@code SocketChannel} reads or writes. */
    public static void useChannel(Object channel) {
        DetsimRealResources.useSocket(((SelChImpl) channel).getFD());
    }

    /** An asynchronous socket channel begins a read or a write, which another thread may carry out. */
    public static void useAsyncSocket(Object channel) {
        if (DetsimMode.inWorld()) {
            DetsimRealResources.useSocket(Fields.descriptor(channel, Fields.ASYNC_SOCKET));
        }
    }

    /** The same for an asynchronous file channel. */
    public static void useAsyncFile(Object channel) {
        if (DetsimRealResources.any) {
            DetsimRealResources.use(Fields.descriptor(channel, Fields.ASYNC_FILE));
        }
    }

    /** A stream of a file or a {@code RandomAccessFile} is used. */
    public static void useFile(Object file) throws IOException {
        if (DetsimRealResources.any) {
            DetsimRealResources.use(file instanceof FileInputStream in ? in.getFD()
                    : file instanceof FileOutputStream out ? out.getFD() : ((RandomAccessFile) file).getFD());
        }
    }

    /** A buffered stream is read. When a child process ends, the JDK moves its remaining output from the pipe into memory. */
    public static void useOutputOfProcess(Object stream) {
        if (DetsimRealResources.any && !(Fields.U.getReference(stream, Fields.SOURCE) instanceof FileInputStream)) {
            DetsimRealResources.use(stream);
        }
    }

    /** Head of {@code IOUtil.read} and {@code write}, which all channels use. Asynchronous calls were counted when they began. */
    public static void transfer(FileDescriptor fd, Object buffer, long position, boolean direct, boolean async,
            int alignment, Object dispatcher) {
        if (async || DetsimFileHooks.number(fd) >= DetsimSocketCalls.FIRST_DESCRIPTOR || !DetsimMode.inWorld()) {
            return;
        }
        if (dispatcher.getClass().getName().equals("sun.nio.ch.FileDispatcherImpl")) {
            DetsimRealResources.use(fd);
        } else {
            DetsimRealResources.useSocket(fd);
        }
    }

    /** The same for several buffers. */
    public static void transferAll(FileDescriptor fd, Object buffers, int offset, int length, boolean direct,
            boolean async, int alignment, Object dispatcher) {
        transfer(fd, buffers, -1, direct, async, alignment, dispatcher);
    }

    /** A directory stream is read. With simulated disks, only a stream that was opened outside the simulation is real. */
    public static void useDirectory(long directory) {
        if (DetsimFileHooks.hasDisk() && !DetsimPathHooks.isDirectory(directory)) {
            DetsimRealResources.count("escapes: use of a real directory stream");
        }
    }

    /** After a {@code ServerSocket} has created the implementation of the connection that it will accept: a real listener needs a real one. */
    public static SocketImpl accepted(SocketImpl made, ServerSocket listener) {
        return DetsimMode.inWorld() && Fields.U.getReference(listener, Fields.LISTENER) instanceof NioSocketImpl
                ? new NioSocketImpl(false) : made;
    }
}
