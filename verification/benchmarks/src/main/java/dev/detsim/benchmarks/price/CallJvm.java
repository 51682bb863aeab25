package dev.detsim.benchmarks.price;

import dev.detsim.benchmarks.Call;

/** Makes the same calls again and again for as long as it is told to, and tells how many a second of the processor allows. */
final class CallJvm {
    private static final double MILLIS = 1e3;

    private CallJvm() {
    }

    /** Takes the name of the call, and {@code baseline} or {@code world}; reads for how many milliseconds of the processor, a number a line. */
    public static void main(String[] arguments) throws Exception {
        Call call = Call.valueOf(arguments[0]);
        boolean isBaseline = arguments[1].equals("baseline");
        Turns.answer(millis -> {
            double begin = Measured.cpu();
            double seconds = 0;
            long calls = 0;
            while (seconds < millis / MILLIS) {
                calls += call.run(isBaseline);
                seconds = Measured.cpu() - begin;
            }
            Measured.tell("ops", calls / seconds);
        });
    }
}
