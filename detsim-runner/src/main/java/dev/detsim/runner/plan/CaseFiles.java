package dev.detsim.runner.plan;

import dev.detsim.runner.common.FileNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Gives the plans of a trial's searches a file each, beside its reports. A reproduce command names that file. */
public final class CaseFiles {
    private final Trial trial;
    private final Map<String, Path> files = new HashMap<>();

    /** Creates the files of a trial. None is written yet. */
    public CaseFiles(Trial trial) {
        this.trial = trial;
    }

    /** Returns the file with this plan. */
    public Path of(String plan) {
        return files.computeIfAbsent(plan, _ -> {
            var file = trial.around().replays().path(trial.subject(), trial.plan().seeds().at(0))
                    .map(stem -> stem + "-case-" + (files.size() + 1) + ".plan")
                    .orElseGet(() -> new PlanFile().name());
            PlanFile.write(file, plan);
            return Path.of(file);
        });
    }

    /** Returns a file with this plan whose name depends on its text, so that the files of two instances never clash. */
    public Path named(String plan) {
        var file = trial.around().replays().path(trial.subject(), trial.plan().seeds().at(0))
                .map(stem -> stem + "-" + FileNames.hash(plan) + ".plan").orElseGet(() -> new PlanFile().name());
        PlanFile.write(file, plan);
        return Path.of(file);
    }

    /** Writes a plan beside the file of another one, with a number added to that file's name. */
    public Path beside(Path file, int number, String plan) {
        String name = file.toString().replaceFirst("(\\.plan)?$", "-" + number + ".plan");
        PlanFile.write(name, plan);
        return Path.of(name);
    }
}
