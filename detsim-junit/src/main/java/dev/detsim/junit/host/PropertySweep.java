package dev.detsim.junit.host;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.InputOrder;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.extension.CoverageCheck;
import dev.detsim.junit.extension.InputSurvey;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.PropertyRules;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.run.Tally;
import java.util.Map;
import java.util.Optional;

/** Derives the seeds and the rules of a jqwik property from the inputs that jqwik would give it without simulation. */
record PropertySweep(SimulatedTest test, Subject subject, Settings settings, Surroundings around) {
    /** Returns the defaults of the property. Throws jqwik's error if it cannot generate the inputs. */
    Defaults defaults(Map<String, String> parameters) throws Throwable {
        var declared = AnnotationDefaults.of(test);
        if (settings.mode() instanceof Mode.PlanReplay) {
            return declared;
        }
        var body = subject.body();
        var survey = new InputSurvey(parameters);
        var run = run(0, Optional.empty(), new Prepared(body, survey::begin));
        if (survey.failure().isPresent()) {
            throw survey.failure().get();
        }
        if (survey.inputs().isEmpty() && Tally.hasFailed(run)) {
            around.console().err().println(
                    """
                            detsim: warning: %s: the property's inputs could not be counted, so some may NOT RUN, and its limits are not \
                            checked. Cause: [%s]"""
                            .formatted(subject.spoken(), run.failure().orElseThrow()));
        }
        return survey.inputs().map(inputs -> declared.ofProperty(seeds(declared.seeds(), inputs), rules(inputs, body)))
                .orElse(declared);
    }

    /**
     * Returns a seed for each try, unless the annotation sets the seeds. An example or a short list still gets the usual number of seeds,
     * because each input needs many schedules.
     */
    private Seeds seeds(Seeds declared, InputSurvey.Inputs inputs) {
        if (!declared.equals(Seeds.range(0, Simulation.DEFAULT_SEEDS))) {
            return declared;
        }
        int wanted = inputs.declaredTries().orElse(Simulation.DEFAULT_SEEDS);
        int least = test.annotation().isPresent() ? Math.max(wanted, Simulation.DEFAULT_SEEDS) : wanted;
        return Seeds.range(0, Math.max(least, inputs.tries()));
    }

    private PropertyRules rules(InputSurvey.Inputs inputs, SimBody body) {
        return new PropertyRules(inputs.tries(), inputs.order(), inputs.maxDiscardRatio(), inputs.isShrunk(),
                (seed, counts) -> {
                    var check = new CoverageCheck(counts);
                    run(seed, inputs.order(), new Prepared(body, check::begin));
                    return check.failure();
                });
    }

    private RunResult run(long seed, Optional<InputOrder> order, SimBody body) {
        var plan = RunPlan.of(seed).with(JvmOptions.current(System.getProperties()).with(PlanSettings.Option.INPUTS,
                order.map(InputOrder::toString).orElse("")));
        return around.runner().run(RunOptions.of(plan).heldUp(Delays.NONE).shown(Printing.NOTHING)
                .limited(settings.overrides().timeLimit().orElse(AnnotationDefaults.of(test).timeLimit()))
                .watched(settings.execution().watchdog()), body);
    }

    /** A body that first runs {@code preparation} on its own thread. */
    private record Prepared(SimBody body, Runnable preparation) implements HostedBody {
        @Override
        public Class<?> host() {
            return body instanceof HostedBody hosted ? hosted.host() : body.getClass();
        }

        @Override
        public void prepare(Node node) {
            HostedBody.prepare(body, node);
        }

        @Override
        public void run(Sim sim) throws Throwable {
            preparation.run();
            body.run(sim);
        }
    }
}
