package dev.detsim.core.trace;

import dev.detsim.core.symptom.Symptoms;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The record of a run, besides its figures.
 *
 * @param events if the run was recorded, all of its faults, starts and ends of processes, and the last events of other
 *               kinds, in order
 * @param count  how many events there were
 * @param folds  what a probe saw if there was one
 * @param printed if it failed and nothing was shown at once, what its nodes have printed
 * @param waiting if it failed, who waits then, where and for whom
 * @param dated   whether the program has seen the date
 * @param strikes if it was recorded, which of the listed faults have struck before an effect, and before which
 * @param switches if that was asked for, how its schedule differs from a calm one: the delays and preemptions, in the order of the run
 * @param writes  the last writes to the fields whose last ones were to be kept, field by field, the latest first
 * @param input   the generated arguments, if the test is a property
 * @param sites   the code that the run has searched by site
 * @param evidence what it has recorded for the search for the cause of its failure
 * @param symptoms the trouble that it has shown
 */
public record Recording(List<TraceEvent> events, long count, Folds folds, List<Printed> printed, List<String> waiting,
        boolean dated, List<Strike> strikes, List<Disturbance> switches, List<FieldWrite> writes,
        Optional<Input> input, SiteCoverage sites, Evidence evidence, Symptoms symptoms) {
    /** Nothing. */
    public static final Recording NONE = new Recording(List.of(), 0, Folds.NONE);

    /**
     * The generated arguments of a property.
     *
     * @param sample the value of the plan option {@code sample} that generates them again; empty if the seed alone does
     * @param text   their names and values; empty if the property has no generated parameter
     */
    public record Input(String sample, String text, Statistics statistics) {
    }

    /**
     * The statistics that one try of a property has collected.
     *
     * @param counts    the number of times that each encoded value was collected
     * @param hasChecks whether the try has registered a check of their coverage
     */
    public record Statistics(Map<String, Integer> counts, boolean hasChecks) {
        /** The statistics of a try that has used none. */
        public static final Statistics NONE = new Statistics(Map.of(), false);
    }

    /** Returns a copy with this evidence. */
    public Recording with(Evidence found) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, switches, writes, input, sites,
                found, symptoms);
    }

    /** Returns a copy with these symptoms. */
    public Recording showing(Symptoms found) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, switches, writes, input, sites,
                evidence, found);
    }

    /** Returns a copy with these sites. */
    public Recording covering(SiteCoverage searched) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, switches, writes, input, searched,
                evidence, symptoms);
    }

    /** Returns a copy with this input. */
    public Recording withInput(Optional<Input> generated) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, switches, writes, generated,
                sites, evidence, symptoms);
    }

    /** A record of a run that has printed nothing, or shown it at once. */
    public Recording(List<TraceEvent> events, long count, Folds folds) {
        this(events, count, folds, List.of(), List.of(), false, List.of(), List.of(), List.of(), Optional.empty(),
                SiteCoverage.NONE, Evidence.NONE, Symptoms.NONE);
    }

    /** The same, with what the nodes have printed. */
    public Recording printed(List<Printed> pieces) {
        return new Recording(events, count, folds, pieces, waiting, dated, strikes, switches, writes, input, sites,
                evidence, symptoms);
    }

    /** The same, with who waits. */
    public Recording waiting(List<String> threads) {
        return new Recording(events, count, folds, printed, threads, dated, strikes, switches, writes, input, sites,
                evidence, symptoms);
    }

    /** The same, with faults that have struck. */
    public Recording struck(List<Strike> faults) {
        return new Recording(events, count, folds, printed, waiting, dated, faults, switches, writes, input, sites,
                evidence, symptoms);
    }

    /** The same, with the difference to a calm schedule. */
    public Recording switched(List<Disturbance> holdUps) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, holdUps, writes, input, sites,
                evidence, symptoms);
    }

    /** The same of a program that has seen the date, or has not. */
    public Recording dated(boolean seen) {
        return new Recording(events, count, folds, printed, waiting, seen, strikes, switches, writes, input, sites,
                evidence, symptoms);
    }

    /** The same, with the last writes to some fields. */
    public Recording written(List<FieldWrite> last) {
        return new Recording(events, count, folds, printed, waiting, dated, strikes, switches, last, input, sites,
                evidence, symptoms);
    }

    /** Returns a copy whose outline keeps at most {@code most} events. */
    public Recording thinned(int most) {
        return with(folds.outline().thinned(most));
    }

    /** Returns a copy with another outline. */
    public Recording with(Outline outline) {
        var thin = new Folds(folds.count(), folds.marks(), folds.close(), outline);
        return new Recording(events, count, thin, printed, waiting, dated, strikes, switches, writes, input, sites,
                evidence, symptoms);
    }

    /** The same, up to where a test failed. */
    public Recording until(Moment failed) {
        return new Recording(failed.events(), failed.count(), folds, printed, failed.waiting(), dated, strikes,
                switches, failed.writes(), input, sites, evidence, failed.symptoms());
    }

    /** Writes the events to a file, as a run of this test and seed that is recorded for it does, and how it failed. */
    public void writeTo(String file, String test, long seed, Optional<Ending.Failed> failure) {
        var written = new EventFile(file);
        events.forEach(written::add);
        written.close(
                new Ending(test, seed, events.stream().map(TraceEvent::node).filter(node -> !node.isEmpty()).distinct()
                        .toList(), failure));
    }
}
