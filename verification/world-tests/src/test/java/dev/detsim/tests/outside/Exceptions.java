package dev.detsim.tests.outside;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The types, messages and stack traces of exceptions that pass through rewritten code. */
@SuppressWarnings("NullAway") // the fields are null on purpose
final class Exceptions {
    static List<String> noStaticList;
    List<String> noList;
    Map<String, String> noMap;
    Object noObject;
    Object[] noArray;

    void nullReceiverWithOneArgument() {
        noList.add("element");
    }

    void nullReceiverWithTwoArguments() {
        noMap.put("key", "value");
    }

    void nullReceiverWithThreeArguments() {
        noMap.replace("key", "old", "new");
    }

    void nullArray() {
        noArray[0] = "element";
    }

    void nullStaticField() {
        noStaticList.clear();
    }

    int nullReceiverOfRedirectedCall() {
        return noObject.hashCode();
    }

    @SuppressWarnings("SynchronizeOnNonFinalField")
    void nullLock() {
        synchronized (noObject) {
            noList = List.of();
        }
    }

    void notifyWithoutLock() {
        notifyAll();
    }

    void negativeSleep() throws InterruptedException {
        Thread.sleep(-1);
    }

    Object failedInitializer() {
        return Stream.generate(() -> thrownBy(() -> Broken.VALUES)).limit(2)
                .map(e -> e + " caused by " + e.getCause()).toList();
    }

    Object stackOfInitializer() {
        return frames(Traced.CREATED);
    }

    Object stackOfMethodReference() {
        return frames(thrownBy(new ConcurrentLinkedQueue<>()::remove));
    }

    synchronized Object stackOfSynchronizedMethod() {
        return frames(new Throwable());
    }

    private static Throwable thrownBy(Supplier<?> code) {
        try {
            return new AssertionError("returned " + code.get());
        } catch (RuntimeException | LinkageError e) {
            return e;
        }
    }

    private static List<String> frames(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).takeWhile(frame -> !frame.getClassName().contains("reflect"))
                .map(String::valueOf).toList();
    }

    private static final class Broken {
        static final List<String> VALUES = new ArrayList<>(-1);
    }

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final class Traced {
        static final Throwable CREATED = new Throwable();
    }
}
