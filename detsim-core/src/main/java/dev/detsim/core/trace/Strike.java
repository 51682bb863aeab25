package dev.detsim.core.trace;

/**
 * A fault or delay of the plan that was injected at a known place in the program.
 *
 * @param listed  the fault or delay as the plan lists it
 * @param byPlace the same, identified by its place or position in the code, which survives changes elsewhere in the program
 * @param words   the call, for reports, with the names of files: {@code rename b.new -> b at …}
 */
public record Strike(Disturbance listed, Disturbance byPlace, String words) {
}
