package dev.detsim.benchmarks.price;

/** Uses a library as often as it is told to, again and again, and tells how often a second of the processor it could. */
final class ThroughputJvm {
    private ThroughputJvm() {
    }

    /** Takes the name of the library, and {@code here} or {@code world}; reads how often, a number a line. */
    public static void main(String[] arguments) throws Exception {
        Library library = Library.of(arguments);
        Turns.answer(times -> {
            double begin = Measured.cpu();
            Measured.tell("result", library.run(times));
            Measured.tell("ops", times / (Measured.cpu() - begin));
        });
    }
}
