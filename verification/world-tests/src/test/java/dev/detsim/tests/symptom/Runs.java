package dev.detsim.tests.symptom;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import java.util.List;

/** Runs small programs, and gives their symptoms. */
final class Runs {
    private Runs() {
    }

    /** Returns the symptoms of a run that must pass. */
    static Symptoms of(SimBody body) {
        return Simulator.seed(1).delays(Delays.NONE).run(body).recording().symptoms();
    }

    /** Returns the symptoms of a node that runs a program for a minute. */
    static Symptoms ofNode(Node.Main program) {
        return of(withNode(program));
    }

    static SimBody withNode(Node.Main program) {
        return sim -> {
            sim.node("server").main(program).start();
            Thread.sleep(60_000);
        };
    }

    /** Runs a body with a value of {@code detsim.symptoms}. */
    static RunResult under(String rules, SimBody body) {
        var plan = RunPlan.of(1);
        return Worlds.run(
                RunOptions.of(plan.with(plan.settings().with(PlanSettings.Option.SYMPTOMS, rules))).heldUp(Delays.NONE),
                body);
    }

    /** Returns the exception of a real null dereference. */
    static NullPointerException nullDereference() {
        try {
            throw new AssertionError((new String[1])[0].length());
        } catch (NullPointerException accident) {
            return accident;
        }
    }

    static List<String> texts(Symptoms symptoms) {
        return symptoms.all().stream().map(Symptom::text).toList();
    }

    static List<String> bugs(Symptoms symptoms) {
        return symptoms.likelyBugs().stream().map(LikelyBug::text).toList();
    }
}
