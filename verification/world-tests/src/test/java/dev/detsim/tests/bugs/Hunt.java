package dev.detsim.tests.bugs;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Runs a program under the seeds from 0 on, each in a world of its own, as anybody would: nothing is set but its name.
 *
 * @param name    of the program
 * @param program what may fail
 */
public record Hunt(String name, SimBody program) {
    /** How this seed ends. */
    public RunResult result(long seed) {
        return Simulator.seed(seed).named(name).result(sim -> {
            System.setErr(new PrintStream(OutputStream.nullOutputStream())); // this world's: many programs die here
            program.run(sim);
        });
    }

    /** What fails this seed, if anything does. */
    public Optional<Throwable> failure(long seed) {
        return result(seed).failure();
    }

    /** The seeds that fail, of so many. */
    public List<Long> failing(int seeds) {
        return LongStream.range(0, seeds).parallel().filter(seed -> failure(seed).isPresent()).boxed()
                .toList();
    }

    /** Whether one of so many seeds fails; those after it are not run. */
    public boolean finds(int seeds) {
        return LongStream.range(0, seeds).parallel().anyMatch(seed -> failure(seed).isPresent());
    }
}
