package dev.detsim.maven;

import java.util.Map;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** What Surefire is told for a run in worlds. */
final class SurefireConfiguration {
    private SurefireConfiguration() {
    }

    /**
     * What the project says, but for what would lead out of the worlds: another JDK, no JVM of its own, and the second runs of failing
     * tests, in which what a seed has found would pass and be called a flake.
     */
    static Xpp3Dom of(Xpp3Dom own, String argLine, Map<String, String> properties) {
        var ours = Dom.of("configuration", Dom.leaf("argLine", argLine), Dom.leaf("rerunFailingTestsCount", "0"),
                Dom.of("systemPropertyVariables", properties));
        if (Dom.value(own, "forkCount").filter("0"::equals).isPresent()) {
            ours.addChild(Dom.leaf("forkCount", "1"));
        }
        return Xpp3Dom.mergeXpp3Dom(ours, Dom.without(own, "jvm", "jdkToolchain"));
    }

    /** The same for a hunt: only a JVM that has all classes can share the time out among them. */
    static Xpp3Dom hunting(Xpp3Dom configuration, Map<String, String> share) {
        return Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", Dom.leaf("forkCount", "1"), Dom.leaf("reuseForks", "true"),
                Dom.of("systemPropertyVariables", share)), configuration);
    }
}
