package dev.detsim.core.trace;

import java.util.Optional;

/**
 * The wishes for the record of a run.
 *
 * @param placesFrom the first step in which it is looked at where a thread goes on: some microseconds for each switch
 * @param file       gets all events; made anew, in a directory that exists
 * @param watch      fields whose writes are recorded
 * @param switches   whether it is kept how its schedule differs from a calm one
 * @param positions whether the visits to all sites are counted, for {@link SiteCoverage#visits}
 */
public record RecordingPlan(long placesFrom, Optional<String> file, Watch watch, boolean switches, boolean positions,
        Optional<Experiment> experiment) {
    /** What shrinking asks of one run. The run answers with {@link Evidence}. */
    public sealed interface Experiment permits DeviceCall.Query, Handover.Script {
    }

    /** The record that a report needs, with the places of all switches. */
    public static final RecordingPlan WHOLE = new RecordingPlan(0, Optional.empty());

    /** One that watches no field. */
    public RecordingPlan(long placesFrom, Optional<String> file) {
        this(placesFrom, file, Watch.NONE);
    }

    /** One that keeps no switches. */
    public RecordingPlan(long placesFrom, Optional<String> file, Watch watch) {
        this(placesFrom, file, watch, false, false, Optional.empty());
    }

    /** The same, which watches these fields. */
    public RecordingPlan watching(Watch fields) {
        return new RecordingPlan(placesFrom, file, fields, switches, positions, experiment);
    }

    /** The same with the switches of threads. */
    public RecordingPlan withSwitches() {
        return new RecordingPlan(placesFrom, file, watch, true, positions, experiment);
    }

    /** Returns a copy that also reports each site that the run has reached. */
    public RecordingPlan withPositions() {
        return new RecordingPlan(placesFrom, file, watch, switches, true, experiment);
    }

    /** Returns the plan of an experiment, which records delays but no source locations. */
    public static RecordingPlan of(Experiment experiment) {
        return new RecordingPlan(Long.MAX_VALUE, Optional.empty(), Watch.NONE, experiment instanceof Handover.Script,
                false, Optional.of(experiment));
    }
}
