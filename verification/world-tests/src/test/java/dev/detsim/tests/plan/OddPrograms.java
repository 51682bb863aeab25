package dev.detsim.tests.plan;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.tests.rewriting.Generated;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/** Programs that use disks, sockets, mailboxes and threads under faults, with an unusual name wherever a plan can quote one. */
final class OddPrograms {
    /** Names that are legal for the JVM. Kotlin and Groovy programs can have most of them. */
    static final List<String> NAMES = List.of("plain", "saves a file", "first,then,", "key: #1 in (x) for 1s",
            "a  b\tc\u00a0d\ne\u0085 ", "größe大小😀", "half\ud83d", "nul\0");
    /** Node names that are also words of a plan. */
    private static final List<String> NODES = List.of("at", "before", "1", "for.in-1s");
    private static final List<FaultKind> AIMED = List.of(FaultKind.KILL, FaultKind.POWER_OFF, FaultKind.PAUSE);

    private OddPrograms() {
    }

    /** Returns a program that has this name in a class, a method, a field, an operation and its failure. */
    static SimBody named(String name) throws ReflectiveOperationException {
        Method write = generate(name);
        Throwable failure = (Throwable) write.getDeclaringClass().getConstructor().newInstance();
        return sim -> {
            List<Node> nodes =
                    NODES.stream().map(node -> sim.node(node).main(() -> serve(sim, write)).start()).toList();
            sim.faults(faults(sim.seed()).quorum(0).pace(Duration.ofMillis(20), Duration.ofMillis(100)), nodes);
            sim.operation(name, () -> Thread.sleep(600));
            throw sim.seed() % 2 == 0 ? new IllegalStateException(name) : (RuntimeException) failure;
        };
    }

    private static Faults faults(long seed) {
        return seed % 4 < AIMED.size() ? Faults.swarm().only(AIMED.get((int) (seed % 4)))
                : Faults.swarm().with(FaultKind.KILL, FaultKind.values()).without(FaultKind.SLOW_STATEMENT);
    }

    private static void serve(Sim sim, Method write) throws Exception {
        if (sim.seed() % 3 != 2) {
            // The generated class now counts as the project's own code. Otherwise it counts as a library.
            Thread.currentThread().setContextClassLoader(write.getDeclaringClass().getClassLoader());
        }
        ReentrantLock lock = new ReentrantLock();
        while (true) {
            Thread.sleep(40);
            CompletableFuture<?> other = CompletableFuture.runAsync(() -> useLocks(lock));
            useLocks(lock);
            try (OutputStream file = Files.newOutputStream(Path.of("a file"), StandardOpenOption.CREATE,
                    StandardOpenOption.SYNC); DatagramSocket socket = new DatagramSocket()) {
                write.invoke(null, file, sim.network().mailbox());
                socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getAllByName("test")[0], 9));
                sim.network().mailbox().send("test", "done");
            } catch (IOException | InvocationTargetException injected) {
                sim.count("disk errors", 1);
            }
            other.join();
        }
    }

    private static void useLocks(ReentrantLock lock) {
        lock.lock();
        try {
            synchronized (OddPrograms.class) {
                OddPrograms.class.notifyAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Generates an exception class with the static method {@code name(file, mailbox) { file.write(name); mailbox.send("test", ""); }}. */
    private static Method generate(String name) throws ReflectiveOperationException {
        ClassDesc owner = ClassDesc.of("odd.Of" + name);
        ClassDesc stream = ClassDesc.of(OutputStream.class.getName());
        ClassDesc mailbox = ClassDesc.of(Mailbox.class.getName());
        return new Generated().with(owner, ClassFile.JAVA_17_VERSION, type -> Generated
                .constructor(type, ClassDesc.of(RuntimeException.class.getName()))
                .withField(name, CD_int, ClassFile.ACC_STATIC | ClassFile.ACC_VOLATILE)
                .withMethodBody(name, MethodTypeDesc.of(CD_void, stream, mailbox),
                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                        code -> code.aload(0).getstatic(owner, name, CD_int)
                                .invokevirtual(stream, "write", MethodTypeDesc.of(CD_void, CD_int))
                                .aload(1).ldc("test").ldc("")
                                .invokeinterface(mailbox, "send", MethodTypeDesc.of(CD_void, CD_String, CD_Object))
                                .return_()))
                .loadClass("odd.Of" + name).getMethod(name, OutputStream.class, Mailbox.class);
    }
}
