package dev.detsim.tests.viewer;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.jvm.ProcessResult;
import dev.detsim.tests.sharing.SharedJvms;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The simulations whose pages the tests open. Each one runs once, as in a build. */
enum Sample {
    RACE("com.example.lessons.LastSeat#isSoldOnce"), DISK("com.example.lessons.Lesson4Disk#broken(dev.detsim.Sim)"),
    CLUSTER("com.example.replicas.LostOrder#everyServerGetsEveryOrder(dev.detsim.Sim)"),
    SERVICE(SoldOutShop.class.getName() + "#sellsEachItemOnce(dev.detsim.Sim)"),
    /** A failure without a detailed run, whose page has only the events that a recording keeps. */
    UNEXPLAINED(SoldOutShop.class.getName() + "#sellsEachItemOnceToo(dev.detsim.Sim)"),
    PASSING("com.example.lessons.Lesson4Disk#fixed(dev.detsim.Sim)");

    private static final Map<Sample, String> REPORTS = new EnumMap<>(Sample.class);

    private final String test;

    Sample(String test) {
        this.test = test;
    }

    /** Returns the page that the report names, or that of {@code detsim.events} for a passing run. */
    Path page() {
        String report = report();
        return this == PASSING ? requestedPage()
                : Path.of(ProcessResult.found("(?m)^Trace viewer: (.*\\.html)( \\(some.*)?$", report));
    }

    /** Returns the page of {@code detsim.events}, which shows the run before shrinking. */
    Path requestedPage() {
        var _ = report();
        return eventFile();
    }

    private Path eventFile() {
        return Path.of("target", name() + ".html").toAbsolutePath();
    }

    /** Returns the report on the console; empty for a passing run. */
    String report() {
        return REPORTS.computeIfAbsent(this, Sample::run);
    }

    private String run() {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectMethod(test))
                .configurationParameters(Map.of("detsim.date", "2026-12-24", "detsim.races", "off", "detsim.parallel",
                        "1", "detsim.events", eventFile().toString()));
        if (this == PASSING) {
            request.configurationParameter("detsim.seed", "1");
        } else if (this == UNEXPLAINED) {
            request.configurationParameter("detsim.explain", "0");
        }
        var listener = new SummaryGeneratingListener();
        SharedJvms.enable();
        LauncherFactory.create().execute(request.build(), listener);
        return listener.getSummary().getFailures().stream().map(failure -> failure.getException().toString())
                .findFirst().orElse("");
    }
}
