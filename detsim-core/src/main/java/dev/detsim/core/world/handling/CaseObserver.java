package dev.detsim.core.world.handling;

import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import java.sql.Connection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Also passes what the program does to the oracles. */
final class CaseObserver extends ProgramObserver {
    private final ErrorHandling run;
    private final HandlingJudge judge;
    private final ErrorTiming timing;

    CaseObserver(ErrorHandling run, HandlingJudge judge, ErrorTiming timing) {
        super(run);
        this.run = run;
        this.judge = judge;
        this.timing = timing;
    }

    @Override
    void expire(SimThread waiting, long nanos) {
        timing.pauseOthers(waiting, nanos);
    }

    @Override
    public void blocks(long timeoutNanos) {
        if (timeoutNanos > 0 && run.needsTimeouts()) {
            run.note(thread -> waitOf(thread).filter(stack -> !stack.isSleeping())
                    .ifPresent(stack -> judge.hangs.hasTimeout(stack, timeoutNanos)));
        }
        if (run.mayFail(SystemCall.WAIT) || run.mayFail(SystemCall.TIMED_WAIT)) {
            super.blocks(timeoutNanos);
        }
    }

    @Override
    public void returns(String method) {
        if (followsMainCode) {
            judge.watch.work().orElseThrow().ran(method);
        }
        if (run.mayFail(SystemCall.CALLBACK)) {
            super.returns(method);
        }
    }

    @Override
    public void calls(@Nullable Object receiver, String site) {
        if (judge.tests.addIfHot(run.threads.running(), receiver, site)) {
            mayBeBackInTest();
        } else if (run.observe(thread -> Optional.of(judge.tests.add(thread, receiver, site))).orElse(false)) {
            mayBeBackInTest();
            judge.watch.testGoesOn();
        }
    }

    /** Clears an injected interrupt once its call has ended, so that it does not disturb the test's closing calls too. */
    void mayBeBackInTest() {
        if (judge.interrupts.isPending()
                && run.observe(thread -> Optional.of(judge.interrupts.mayBeBack(thread))).orElse(false)) {
            var _ = Thread.interrupted();
        }
    }

    @Override
    public void gets(Object result, String site) {
        if (!judge.tests.gotIfHot(result, site)) {
            run.note(_ -> judge.tests.got(result, site));
        }
    }

    @Override
    public void isTold(Throwable thrown) {
        run.note(_ -> judge.isTold(thrown));
    }

    @Override
    void obtained(Connection connection) {
        run.note(thread -> judge.leaks.resources.connected(connection, thread, run.code.here()));
    }

    @Override
    public void acquired(Object synchronizer, String what) {
        run.note(thread -> judge.leaks.locks.acquired(thread, synchronizer, what));
    }

    @Override
    public void releases(Object synchronizer) {
        run.note(thread -> judge.leaks.locks.releases(thread, synchronizer));
    }
}
