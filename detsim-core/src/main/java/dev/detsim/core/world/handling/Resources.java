package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.handling.Resource.Kind;
import java.sql.Connection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files, sockets, JDBC connections, threads and temporary files that the main code has at the moment. Use it in real mode. */
final class Resources {
    final JdbcConnections connections = new JdbcConnections();

    private final TestCalls tests;
    private final Map<Object, Resource> open = new LinkedHashMap<>();
    /** The keys of all threads and temporary files so far. */
    private final Set<String> created = new TreeSet<>();
    /** The handle of the latest socket that a library has opened in each thread. */
    private final Map<Integer, Object> latestOfLibrary = new HashMap<>(); // never iterated
    private int sizeAfterPruning;

    Resources(TestCalls tests) {
        this.tests = tests;
    }

    /** Notes that a thread opens a file, a directory or a socket. Native code keeps its descriptors where no field shows them. */
    void opened(Object handle, String what, SimThread thread, OwnStack stack) {
        if (stack.isOfMain() && !stack.jdkCall().isEmpty()) {
            add(switch (what) {
                case Calls.SOCKET -> stack.isInLibrary() ? Kind.LIBRARY_SOCKET : Kind.SOCKET;
                case Calls.DIRECTORY -> Kind.DIRECTORY;
                default -> Kind.FILE;
            }, what, handle, thread, stack);
        }
    }

    /**
     * Notes that a call fails. If it belongs to the library call that has opened a socket, the main code has not got an open client yet. A library
     * that loses its socket in a failed handshake has a bug that the main code cannot fix.
     */
    void fails(ErrorPath error) {
        if (error.stack.isInLibrary()) {
            forgetSocketOfCall(error.thread, error.stack);
        }
    }

    private void forgetSocketOfCall(SimThread thread, OwnStack stack) {
        Object handle = latestOfLibrary.get(thread.number);
        Resource socket = handle == null ? null : open.get(handle);
        if (socket != null && socket.stack.own().equals(stack.own())
                && socket.sequence >= tests.callOf(thread, stack).orElse(0L)) {
            open.remove(handle);
        }
    }

    /** Notes how the program refers to a socket. */
    void names(Object descriptor, Object handle) {
        Resource resource = open.get(handle);
        if (resource != null) {
            resource.name = descriptor;
        }
    }

    void closed(Object handle) {
        open.remove(handle);
    }

    /** Notes that a thread obtains a JDBC connection, which stands for its socket from now on. */
    void connected(Connection connection, SimThread thread, OwnStack stack) {
        forgetSocketOfCall(thread, stack);
        if (stack.isOfMain() && !JdbcConnections.isInDataSource()) {
            add(Kind.CONNECTION, "JDBC connection", connections.add(connection), thread, stack);
        }
    }

    /** Notes that a thread creates another one. */
    void started(SimThread started, SimThread thread, OwnStack stack) {
        if (stack.isOfMain()) {
            if (open.size() > 2 * sizeAfterPruning) {
                open.keySet().removeIf(handle -> handle instanceof SimThread earlier && !earlier.linked);
                sizeAfterPruning = open.size();
            }
            add(Kind.THREAD, "thread", started, thread, stack);
        }
    }

    /** Notes a call of the main code that may create or remove a temporary file. An attempt to remove one is enough. */
    void changes(IoCall io, SimThread thread, OwnStack stack) {
        if (io.call() == SystemCall.CREATE && stack.jdkCall().endsWith(".createTempFile")) {
            add(Kind.TEMPORARY_FILE, "temporary file", io.subject(), thread, stack);
        } else if (io.call() == SystemCall.UNLINK || io.call() == SystemCall.RENAME) {
            open.remove(io.subject().replaceFirst(" -> .*", ""));
        }
    }

    private void add(Kind kind, String what, Object handle, SimThread thread, OwnStack stack) {
        var resource = new Resource(kind, what, handle, thread, stack, tests.sequence());
        open.put(handle, resource);
        if (kind.isOftenKept()) {
            created.add(resource.key());
        } else if (kind == Kind.LIBRARY_SOCKET) {
            latestOfLibrary.put(thread.number, handle);
        }
    }

    List<Resource> list() {
        return open.values().stream().filter(Resource::isOpen).toList();
    }

    /** Returns the keys that describe the end of a run without a fault, in which some resources are left. */
    Stream<String> keys(List<Resource> left) {
        var counts = Stream.of(Kind.values()).flatMap(kind -> {
            long count = count(kind, left);
            return powersOfTwo().filter(power -> (count & power) != 0).mapToObj(power -> keyOfCount(kind, power));
        });
        return Stream.of(left.stream().map(Resource::key), counts, created.stream().map("creates "::concat))
                .flatMap(keys -> keys);
    }

    private static long count(Kind kind, List<Resource> left) {
        return left.stream().filter(resource -> resource.kind == kind).count();
    }

    /** A plan holds only hashes of keys, so a count has one key for each of its binary digits. */
    private static IntStream powersOfTwo() {
        return IntStream.iterate(1, power -> power > 0, power -> 2 * power);
    }

    private static String keyOfCount(Kind kind, int power) {
        return "leaves " + power + " " + kind;
    }

    /** Returns how many resources of a kind the run without a fault leaves. */
    static int usualCount(Kind kind, Predicate<String> isUsual) {
        return powersOfTwo().filter(power -> isUsual.test(keyOfCount(kind, power))).sum();
    }

    /** Returns a test for whether a resource is one too many, given all that are left, and what the run without a fault shows. */
    static Predicate<Resource> surplusOf(List<Resource> left, Predicate<String> isUsual) {
        var tooMany = left.stream().map(resource -> resource.kind).distinct()
                .filter(kind -> count(kind, left) > usualCount(kind, isUsual)).toList();
        return resource -> resource.kind.isOftenKept()
                ? isUsual.test("creates " + resource.key()) && !isUsual.test(resource.key())
                : tooMany.contains(resource.kind);
    }
}
