package dev.detsim.maven;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.versioning.ComparableVersion;

/** Libraries whose modules work together in one version only. */
enum Family {
    /** All that JUnit has released since its fifth version. */
    JUNIT("JUnit", "6", "org.junit.jupiter", "org.junit.platform", "org.junit.vintage"),
    /** By which Mockito and others make classes, and which knows the JDKs of its time only. */
    BYTE_BUDDY("Byte Buddy", "1.18", "net.bytebuddy"),
    /** The Surefire that runs JUnit 6 refuses older ones than this. */
    TEST_NG("TestNG", "6.14.3", "org.testng");

    private final String title;
    private final String oldest;
    private final Set<String> groups;

    Family(String title, String oldest, String... groups) {
        this.title = title;
        this.oldest = oldest;
        this.groups = Set.of(groups);
    }

    static Optional<Family> of(Artifact artifact) {
        return Arrays.stream(values()).filter(family -> family.contains(artifact.getGroupId())).findFirst();
    }

    boolean contains(String group) {
        return groups.contains(group);
    }

    /** The newest version of all that are there, or the oldest that will do. */
    String newest(Collection<Artifact> all) {
        return Stream.concat(Stream.of(oldest), all.stream().filter(artifact -> contains(artifact.getGroupId()))
                .map(Artifact::getVersion)).max(Comparator.comparing(ComparableVersion::new)).orElseThrow();
    }

    @Override
    public String toString() {
        return title;
    }
}
