package dev.detsim.core.run;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The options of a plan that are fixed when a JVM starts, since they decide how its classes are rewritten. */
public final class JvmOptions {
    private static final List<Option> PROPERTIES = List.of(Option.MEMORY, Option.SHARE);
    private static final List<Option> AGENT_ARGUMENTS = List.of(Option.POINTS, Option.STATICS);

    private JvmOptions() {
    }

    /** Returns the settings of a new plan in this JVM, which has these system properties. Attaches the agent if it is missing. */
    public static PlanSettings current(Properties system) {
        Agents.require();
        PlanSettings settings = PlanSettings.DEFAULT.with(Option.STATICS, DetsimClasses.on ? "" : "off")
                .with(Option.POINTS, DetsimClasses.on && DetsimAccessPoints.level.equals("off") ? "off" : "");
        for (Option option : PROPERTIES) {
            settings = settings.with(option, valueOf(option, system));
        }
        return settings;
    }

    /** Returns the system properties that a plan needs and this JVM does not have. An empty value stands for the default. */
    public static Map<String, String> missingProperties(PlanSettings plan, Properties system) {
        Map<String, String> missing = new LinkedHashMap<>();
        PROPERTIES.stream().filter(option -> differs(plan, option, valueOf(option, system)))
                .forEach(option -> missing.put(property(option), plan.get(option).orElse("")));
        return missing;
    }

    /**
     * Checks that the agent was started as the plan needs it.
     *
     * @throws IllegalArgumentException if it was not; the message names the remedy
     */
    public static void checkAgent(PlanSettings plan, Properties system) {
        PlanSettings here = current(system);
        for (Option option : AGENT_ARGUMENTS) {
            if (differs(plan, option, here.get(option).orElse(""))) {
                throw new IllegalArgumentException(
                        ("the plan was written with the agent option [%s=%s], but this JVM has [%1$s=%s]:"
                                + " run it with DETSIM_AGENT_%s=%2$s, or add or remove the line"
                                + " [option %1$s off] in the plan")
                                .formatted(option.word(), plan.get(option).orElse("on"),
                                        here.get(option).orElse("on"), option.name()));
            }
        }
    }

    /**
     * Checks that a plan can run in this very JVM.
     *
     * @throws IllegalArgumentException if it cannot; the message names the remedy
     */
    public static void checkRunsHere(PlanSettings plan) {
        checkAgent(plan, System.getProperties());
        missingProperties(plan, System.getProperties()).forEach((name, value) -> {
            throw new IllegalArgumentException(
                    "the plan was written with %s [%s], but this JVM has [%s]: start the JVM with -D%1$s=%2$s"
                            .formatted(name, value, OptionLookup.text(System.getProperties(), name)));
        });
        plan.get(Option.RACES).ifPresent(value -> {
            throw new IllegalArgumentException(
                    "the plan has [option races " + value + "], which needs a forked JVM: pass the plan to a"
                            + " @Simulation test with -Ddetsim.plan, which forks one");
        });
    }

    private static boolean differs(PlanSettings plan, Option option, String here) {
        return !plan.get(option).orElse(plan.inheritsOptions() ? here : "").equals(here);
    }

    /** Returns the value of an option in these system properties, without white space; empty if it is not set. */
    static String valueOf(Option option, Properties system) {
        return OptionLookup.text(system, property(option)).replaceAll("\\s", "");
    }

    private static String property(Option option) {
        return "detsim." + option.word();
    }
}
