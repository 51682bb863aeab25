package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Which loops get the hooks of a polling loop. The methods below are only read, and never run. */
class PollingLoopsTest {
    private static final class Job {
        final AtomicBoolean ended = new AtomicBoolean();
        final Iterator<String> items = List.of("item").iterator();
        volatile boolean finished;
        int done;

        void countStep() {
            if (++done == 1_000) {
                finished = true;
            }
        }

        void assigningStep() {
            done++;
            finished = done >= 1_000;
        }

        void iteratingStep() {
            items.next();
            if (!items.hasNext()) {
                ended.set(true);
            }
        }

        void interruptibleStep() {
            done++;
            if (Thread.currentThread().isInterrupted()) {
                finished = true;
            }
        }

        void fallibleStep() {
            try {
                if (++done > 0) {
                    items.next();
                }
            } catch (RuntimeException e) {
                finished = true;
            }
        }
    }

    @SuppressWarnings("unused")
    private static final class Polling {
        private volatile boolean running;
        private boolean plain;

        void calleeStopsOnAnInterrupt(Job job) {
            while (!job.finished) {
                job.interruptibleStep();
            }
        }

        void calleeStopsOnAnError(Job job) {
            while (!job.finished) {
                job.fallibleStep();
            }
        }

        void volatileFlag(AtomicLong count) {
            while (running) {
                count.incrementAndGet();
            }
        }

        void accessorWithBreak(Future<?> future, AtomicLong count) {
            while (true) {
                count.incrementAndGet();
                if (future.isDone()) {
                    break;
                }
            }
        }

        void deadlineInAVariable(long end) {
            long now;
            do {
                now = System.nanoTime();
            } while (now - end < 0);
        }

        void instant(Instant end, AtomicLong count) {
            while (Instant.now().isBefore(end)) {
                for (int i = 0; i < 100; i++) {
                    count.incrementAndGet();
                }
            }
        }

        int latchWithCounter(CountDownLatch latch) {
            int spins = 0;
            while (latch.getCount() > 0) {
                spins++;
            }
            return spins;
        }

        void spinLock(AtomicBoolean lock) {
            while (!lock.compareAndSet(false, true)) {
                Thread.onSpinWait();
            }
        }

        String untilAnItemComes(Queue<String> queue) {
            while (true) {
                String item = queue.poll();
                if (item != null) {
                    return item;
                }
            }
        }

        void plainFlagWithSpin() {
            while (!plain) {
                Thread.onSpinWait();
            }
        }

        void choosesAnOperation(AtomicLong count) {
            while (running) {
                switch ((int) count.get() % 3) {
                    case 0 -> count.incrementAndGet();
                    case 1 -> count.addAndGet(4);
                    default -> count.set(0);
                }
            }
        }

        void untilInterruptedWithAnAssertion(AtomicLong count) {
            while (!Thread.currentThread().isInterrupted()) {
                if (count.incrementAndGet() < 0) {
                    throw new AssertionError();
                }
            }
        }
    }

    @SuppressWarnings("unused")
    private static final class Finite {
        private volatile boolean running;
        private volatile int position;

        void calleeCounts(Job job) {
            while (!job.finished) {
                job.countStep();
            }
        }

        void calleeAssignsAComparison(Job job) {
            while (!job.finished) {
                job.assigningStep();
            }
        }

        void calleeSetsAnAtomicFlag(Job job) {
            while (!job.ended.get()) {
                job.iteratingStep();
            }
        }

        void countedAndCancelable(AtomicLong count) {
            for (int i = 0; i < 1_000 && running; i++) {
                count.incrementAndGet();
            }
        }

        void longCounter(AtomicLong count) {
            for (long i = 0; i < count.get(); i += 2) {
                Thread.onSpinWait();
            }
        }

        void iterator(Iterator<String> items) {
            while (items.hasNext() && running) {
                items.next();
            }
        }

        void drainsWhileNotEmpty(Queue<String> queue) {
            while (!queue.isEmpty()) {
                queue.remove();
            }
        }

        void drainsUntilNull(Queue<String> queue, AtomicLong count) {
            while (queue.poll() != null) {
                count.incrementAndGet();
            }
        }

        void incrementsInTheCondition(AtomicLong count) {
            while (count.incrementAndGet() < 1_000) {
                Thread.onSpinWait();
            }
        }

        void countsWithCompareAndSet(AtomicLong count) {
            for (long seen; (seen = count.get()) < 1_000;) {
                count.compareAndSet(seen, seen + 1);
            }
        }

        void popsAStack(AtomicReference<int[][]> top, int[][][] below) {
            for (int[][] node; (node = top.get()) != null;) {
                top.set(below[node.length]);
            }
        }

        void fillsAQueue(BlockingQueue<String> queue) throws InterruptedException {
            while (queue.size() < 1_000) {
                queue.put("item");
                Thread.onSpinWait();
            }
        }

        void passesOnACounter(BlockingQueue<Integer> in, BlockingQueue<Integer> out) throws InterruptedException {
            for (int count; (count = in.take()) < 1_000;) {
                out.put(count + 1);
            }
        }

        void writesItsOwnField() {
            while (position < 1_000) {
                position = 2 * position + 1;
            }
        }

        void readsAStream(InputStream in, AtomicLong count) throws IOException {
            while (in.read() != -1) {
                count.incrementAndGet();
            }
        }

        void stateMachine(InputStream in) throws IOException {
            while (running) {
                switch (in.read()) {
                    case -1, 0 -> {
                        return;
                    }
                    default -> position = 0;
                }
            }
        }
    }

    /** Retry loops that do not poll. The names of the idempotent ones say so. */
    @SuppressWarnings("unused")
    private static final class Retrying {
        private boolean plain;

        void idempotentTestAndSet(AtomicBoolean lock) {
            while (lock.getAndSet(true)) {
                Thread.onSpinWait();
            }
        }

        void idempotentExchange(AtomicLong owner, long own) {
            while (owner.compareAndExchange(0, own) != 0) {
                Thread.onSpinWait();
            }
        }

        void idempotentLocks(Lock first, Lock second) {
            for (first.lock(); !second.tryLock(); first.lock()) {
                first.unlock();
            }
        }

        void idempotentCheckUnderALock(Lock lock) {
            for (lock.lock(); !plain; lock.lock()) {
                lock.unlock();
            }
        }

        void countsItsAttempts(AtomicBoolean lock, AtomicLong attempts) {
            while (lock.getAndSet(true)) {
                attempts.incrementAndGet();
            }
        }

        void publishesACounter(AtomicBoolean lock, AtomicLong attempts) {
            for (long count = 0; lock.getAndSet(true); count++) {
                attempts.set(count);
            }
        }

        void asksAgain(BlockingQueue<String> requests, BlockingQueue<String> replies) throws InterruptedException {
            do {
                requests.put("request");
            } while (replies.take().equals("retry"));
        }
    }

    static Stream<Named<MethodNode>> retrying() throws IOException {
        return methods(Retrying.class);
    }

    static Stream<Named<MethodNode>> polling() throws IOException {
        return methods(Polling.class);
    }

    static Stream<Named<MethodNode>> finite() throws IOException {
        return methods(Finite.class);
    }

    private static Stream<Named<MethodNode>> methods(Class<?> type) throws IOException {
        var node = new ClassNode();
        try (var in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            new ClassReader(Objects.requireNonNull(in)).accept(node, ClassReader.EXPAND_FRAMES);
        }
        return node.methods.stream().filter(method -> !method.name.equals("<init>"))
                .map(method -> Named.of(method.name, method));
    }

    private record Members(List<MethodNode> methods) implements PollingLoops.Members {
        static Members ofJob() throws IOException {
            return new Members(PollingLoopsTest.methods(Job.class).map(Named::getPayload).toList());
        }

        @Override
        public int modifiers(FieldInsnNode field) {
            return field.name.equals("plain") ? 0 : Opcodes.ACC_VOLATILE;
        }

        @Override
        public @Nullable MethodNode methodBeside(FieldInsnNode field, MethodInsnNode call) {
            return methods.stream().filter(method -> method.name.equals(call.name)).findFirst().orElse(null);
        }
    }

    @ParameterizedTest
    @MethodSource("polling")
    void aLoopThatOnlyOthersCanEndGetsHooks(MethodNode method) throws IOException {
        assertThat(PollingLoops.insert("Polling", method, Members.ofJob())).isTrue();

        var calls = Stream.of(method.instructions.toArray()).filter(MethodInsnNode.class::isInstance)
                .map(call -> ((MethodInsnNode) call).name);
        assertThat(calls).containsOnlyOnce("repeats").contains("leaves");
    }

    @ParameterizedTest
    @MethodSource("retrying")
    void aRetryLoopGetsHooksThatTellWhetherItIsIdempotent(MethodNode method) throws IOException {
        assertThat(PollingLoops.insert("Retrying", method, Members.ofJob())).isTrue();

        var calls = Stream.of(method.instructions.toArray()).filter(MethodInsnNode.class::isInstance)
                .map(MethodInsnNode.class::cast).toList();
        assertThat(calls).extracting(call -> call.name).contains("leaves").doesNotContain("repeats");
        assertThat(calls).filteredOn(call -> call.name.equals("retries")).singleElement()
                .extracting(call -> ((int) ((LdcInsnNode) call.getPrevious()).cst & PollingLoops.IDEMPOTENT) != 0)
                .isEqualTo(method.name.startsWith("idempotent"));
    }

    @ParameterizedTest
    @MethodSource("finite")
    void aLoopThatEndsItselfGetsNone(MethodNode method) throws IOException {
        assertThat(PollingLoops.insert("Finite", method, Members.ofJob())).isFalse();
    }
}
