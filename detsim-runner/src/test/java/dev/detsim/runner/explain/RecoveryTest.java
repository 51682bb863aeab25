package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.DataLoss.LostChange;
import dev.detsim.core.trace.Payload.DiskCall.Effect;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding quotes a loss only while the file still has it. */
class RecoveryTest {
    private static final String FILE = "/data/my state";
    private static final String LOSS = "has 1 byte instead of 2";

    private final List<TraceEvent> events = new ArrayList<>();

    private void add(String node, Payload payload) {
        events.add(new TraceEvent(events.size(), 0, node, "main", Kind.DISK, payload, TraceEvent.Reach.NONE));
    }

    private void crash(LostChange... losses) {
        add("app", new Payload.ProcessChange(Transition.CRASHED, "is killed"));
        add("app", new Payload.DataLoss(List.of(losses)));
        add("app", new Payload.ProcessChange(Transition.STARTED, "starts"));
    }

    private void read(String path, String realPath, String state) {
        add("app", new Payload.RecoveryRead(path, state, true,
                new ThreadStack("app", "main", 0, Optional.empty(), List.of()), realPath));
    }

    private Optional<String> quotedLoss() {
        var findings = new Recovery(events, List.of()).findings(_ -> false);
        assertThat(findings).hasSize(1);
        return findings.getFirst().loss();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            app,   FILE,   /data/my state,          false
            app,   RENAME, /tmp/new;/data/my state, false
            app,   RENAME, /next;/data,             false
            app,   OTHER,  /data/my state,          true
            app,   ERROR,  /data/my state,          true
            app,   FILE,   /data/my,                true
            app,   FILE,   /backup/my state,        true
            other, FILE,   /data/my state,          true
            """)
    void aLossEndsWhenItsFileIsChanged(String node, Effect effect, String paths, boolean isQuoted) {
        crash(new LostChange(FILE, LOSS));
        read(FILE, FILE, "has 1 byte");
        add(node, new Payload.DiskCall(effect, "a call", List.of(paths.split(";", -1))));
        crash();
        read(FILE, FILE, "has 1 byte");

        assertThat(quotedLoss()).isEqualTo(isQuoted ? Optional.of(LOSS) : Optional.empty());
    }

    @Test
    void aProcessThatWritesAfterItHasFoundTheDamageKeepsItsFinding() {
        crash(new LostChange(FILE, LOSS));
        read(FILE, FILE, "has 1 byte");
        add("app", new Payload.DiskCall(Effect.FILE, "a write", List.of(FILE)));
        read(FILE, FILE, "has 5 bytes");

        assertThat(quotedLoss()).contains(LOSS);
    }

    @Test
    void theLossOfAFileWithALongerNameIsNotQuoted() {
        crash(new LostChange(FILE, LOSS));
        read("/data/my", "/data/my", "has 1 byte");

        assertThat(quotedLoss()).isEmpty();
    }

    @Test
    void aReadThroughASymbolicLinkFindsTheLoss() {
        crash(new LostChange(FILE, LOSS));
        read("/current/my state", FILE, "has 1 byte");

        assertThat(quotedLoss()).contains(LOSS);
    }
}
