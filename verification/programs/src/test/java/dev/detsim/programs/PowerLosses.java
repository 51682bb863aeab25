package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskSpeed;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A {@link Store} on a machine that loses its power again and again, mostly in the middle of a change. */
final class PowerLosses {
    private static final Path DISK = Path.of("disk");
    private static final Faults FAULTS = Faults.swarm().only(FaultKind.POWER_OFF).quorum(0)
            .pace(Duration.ofMillis(10), Duration.ofMillis(20));
    /** Then the power stays: a library may need longer to open its files than there is power. */
    private static final Duration FAULTY = Duration.ofMillis(500);
    private final Store store;
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final CompletableFuture<String> numbers = new CompletableFuture<>();
    private int changes;

    private PowerLosses(Store store) {
        this.store = store;
    }

    /** The numbers at the end. */
    static String run(Sim sim, Store store) throws Exception {
        PowerLosses losses = new PowerLosses(store);
        Node machine = sim.node("machine").disk(DiskSpeed.SSD).main(losses::work).start();
        losses.begun.get();
        sim.faults(FAULTS, List.of(machine));
        Thread.sleep(FAULTY);
        sim.heal();
        return losses.numbers.get();
    }

    private void work() throws Exception {
        Files.createDirectories(DISK);
        try (Store.Numbers open = store.open(DISK)) {
            check(open.all());
            while (changes < Store.CHANGES) {
                Store.change(open, changes);
                changes++;
                begun.complete(null);
            }
            numbers.complete(open.all().toString());
        }
    }

    /** What was confirmed is there, and of the change that was under way all or nothing. */
    private void check(List<Long> found) {
        if (!found.equals(Store.after(changes))) {
            assertThat(found).as("after " + changes + " changes and a loss of power")
                    .isEqualTo(Store.after(changes + 1));
            changes++;
        }
    }
}
