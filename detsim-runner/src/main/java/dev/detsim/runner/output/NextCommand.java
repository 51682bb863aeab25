package dev.detsim.runner.output;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.table.ClosingTable;
import java.util.Optional;

/** Chooses the one command that would check more than a build has. */
public final class NextCommand {
    /** The factor by which the budget or the seeds grow if nothing better is known. */
    private static final int MORE_TIME = 4;
    private static final int MORE_SEEDS = 10;

    private NextCommand() {
    }

    /** Returns its row; empty if the build has no command, or is no sweep. A budget that was too short comes first. */
    public static Optional<SummaryRow> of(ClosingTable table, LaunchTool tool, Settings settings,
            boolean hasPlainTests) {
        if (!(settings.mode() instanceof Mode.Sweep) || settings.plainTests().flakySearch().isPresent()
                || tool.kind() == LaunchTool.Kind.OTHER) {
            return Optional.empty();
        }
        boolean wasShort = !table.in(Section.OUT_OF_TIME).isEmpty()
                || table.in(Section.SOME_SEEDS).stream().anyMatch(row -> row.rank().equals(SummaryRow.STOPPED));
        var enough = table.in(Section.ENOUGH_BUDGET).stream().mapToLong(SummaryRow::tests).max();
        Optional<Setting> more = settings.execution().budget().filter(_ -> wasShort)
                .map(budget -> setting(Knob.BUDGET,
                        ClosingTable.budgetOf(Math.max(1, enough.orElse(MORE_TIME * budget.toSeconds())))))
                .or(() -> Optional.of(settings.overrides().searches().isEmpty()
                        ? setting(Knob.ENUMERATE, "error-handling")
                        : setting(Knob.SEEDS,
                                Long.toString((long) MORE_SEEDS * settings.overrides().seeds().orElse(MORE_SEEDS))))
                        .filter(_ -> hasPlainTests));
        return more.map(setting -> new SummaryRow(Section.NEXT, wasShort ? "a" : "b", "", 0,
                ReproduceCommand.ofBuild(tool, settings, setting)));
    }

    private static Setting setting(Knob knob, String value) {
        return new Setting(knob, value, knob.key());
    }
}
