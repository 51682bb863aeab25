package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.runner.search.exhaustive.CallSiteFaults.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The calls at one call site that a search keeps as starting points. Calls without an earlier fault and calls of failing runs have samples of
 * their own, because the many other calls would displace them.
 */
final class SampledCalls {
    /** Maximum number of calls in each of the three samples. */
    private static final int MOST_STARTS = 24;

    private final Draws draws;
    private final Reservoir undisturbed = new Reservoir();
    private final Reservoir passing = new Reservoir();
    private final Reservoir failing = new Reservoir();
    private long visits;

    /** A call in the run of an origin, with the faults before it. */
    static final class Start {
        final Origin origin;
        final List<Disturbance> faults;
        final CallSurvey.Sample sample;
        final List<Action> untried;
        final long tieBreak;

        private Start(Origin origin, CallSurvey survey, CallSurvey.CallSite site, CallSurvey.Sample sample,
                long tieBreak) {
            this.origin = origin;
            this.sample = sample;
            this.tieBreak = tieBreak;
            faults = survey.faults().subList(0, sample.faultsBefore());
            untried = new ArrayList<>(new CallSiteFaults(site.call(), sample).actions());
        }
    }

    /** A uniform sample of the calls that were offered. */
    private final class Reservoir {
        final List<Start> starts = new ArrayList<>();
        int offers;

        void offer(Supplier<Start> start) {
            if (++offers <= MOST_STARTS) {
                starts.add(start.get());
                return;
            }
            int index = draws.below(offers);
            if (index < MOST_STARTS) {
                starts.set(index, start.get());
            }
        }
    }

    SampledCalls(Draws draws) {
        this.draws = draws;
    }

    /** Offers the calls that one run has made at the site. */
    void offer(Origin origin, CallSurvey survey, CallSurvey.CallSite site) {
        visits += site.visits();
        for (var sample : site.samples()) {
            Reservoir kept = origin.hasFailed() ? failing : sample.faultsBefore() == 0 ? undisturbed : passing;
            kept.offer(() -> new Start(origin, survey, site, sample, draws.below(Integer.MAX_VALUE)));
        }
    }

    /** Returns whether the offered runs have made more calls than are kept. */
    boolean isPartial() {
        return starts().count() < visits;
    }

    /** Returns the calls that are kept. */
    Stream<Start> starts() {
        return Stream.of(undisturbed, passing, failing).flatMap(kept -> kept.starts.stream());
    }
}
