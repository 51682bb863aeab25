package dev.detsim.runner.common.plugin;

import java.util.Collection;
import java.util.Optional;

/**
 * A release of JUnit 5 or later. Its modules work together only in one release, and those of the Platform have version 1.x in release 5.x.
 *
 * @param version the version of Jupiter
 */
public record JUnitRelease(String version) {
    private static final String PLATFORM = "org.junit.platform";

    /** Returns the newest release among these libraries; empty if none of them is part of JUnit. */
    public static Optional<JUnitRelease> newestOf(Collection<Library> libraries) {
        return libraries.stream().filter(Upgrade.JUNIT::covers).map(JUnitRelease::of)
                .max((one, other) -> Library.compare(one.version, other.version));
    }

    /** Returns the release of a module of JUnit. The Vintage engine of release 5.0.x had version 4.12.x. */
    static JUnitRelease of(Library module) {
        return new JUnitRelease(module.version().replaceFirst("^1\\.", "5.").replaceFirst("^4\\.12\\.", "5.0."));
    }

    /** Returns this release if detsim supports it, and otherwise the nearest one that it does. */
    public JUnitRelease supported() {
        return Upgrade.JUNIT.replacementOf(version).map(JUnitRelease::new).orElse(this);
    }

    /** Returns a module of this release, such as {@code junit-platform-launcher}. */
    public Library module(String artifact) {
        String group = "org.junit." + artifact.split("-", -1)[1];
        return new Library(group, artifact, group.equals(PLATFORM) ? version.replaceFirst("^5\\.", "1.") : version);
    }
}
