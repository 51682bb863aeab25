package dev.detsim.runner.jvm;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The things that a run depends on besides its seed. Two runs of one seed can only be expected to be the same if these
 * are.
 *
 * @param detsim  version of detsim
 * @param jdk     build of the JDK
 * @param cds     what comes from the JDK's archive: {@code on} for classes and objects, {@code classes}, or {@code off};
 *                the hashes of some 1,100 of the JDK's own classes follow from it
 * @param points  which accesses to memory are scheduling points
 * @param asserts which classes check their assertions: {@code on} or {@code off}, and those that do otherwise
 * @param classes digest of the classes under test
 * @param software the versions of software outside the JVM, by name
 * @param properties the system properties that the run can see; empty if they are not compared
 */
public record Fingerprint(String detsim, String jdk, String cds, String points, String asserts, String classes,
        Map<String, String> software, Optional<VisibleProperties> properties) {
    private static final String PROPERTIES = "props";
    private static final Pattern ONE = Pattern.compile("(detsim|props):[^/]*(/[^/:]+:[^/]*)*");
    private static final String NOT_ONE =
            "detsim.fingerprint is [%s]: expected the environment fingerprint from a failure report, for example %s";
    private static final String DIFFERENT = "the replay may diverge, because the environment differs from the report: ";

    /** Creates a fingerprint without software outside the JVM. */
    public Fingerprint(String detsim, String jdk, String cds, String points, String asserts, String classes) {
        this(detsim, jdk, cds, points, asserts, classes, Map.of(), Optional.empty());
    }

    /** Returns a copy that also covers system properties. */
    public Fingerprint with(VisibleProperties visible) {
        return new Fingerprint(detsim, jdk, cds, points, asserts, classes, software, Optional.of(visible));
    }

    /** Returns a fingerprint of the properties alone, for a reproduce command; empty if the run can see none. */
    public Optional<String> ofProperties() {
        return properties.filter(visible -> !visible.digests().isEmpty()).map(visible -> PROPERTIES + ":" + visible);
    }

    /** One word that holds all of it, to be given back as {@code detsim.fingerprint}. */
    @Override
    public String toString() {
        return parts().entrySet().stream().map(part -> part.getKey() + ":" + part.getValue())
                .collect(Collectors.joining("/"));
    }

    /**
     * What is not as in the fingerprint that was given; empty if nothing is. One of another release may have more parts or fewer:
     * those are compared that both have.
     */
    public Optional<String> differenceFrom(String given) {
        if (!ONE.matcher(given).matches()) {
            return Optional.of(NOT_ONE.formatted(given, this));
        }
        var mine = parts();
        var different = Stream.of(given.split("/")).map(part -> part.split(":", 2))
                .filter(part -> !part[1].equals(mine.getOrDefault(part[0], part[1])))
                .flatMap(part -> part[0].equals(PROPERTIES)
                        ? properties.orElseThrow().differencesFrom(VisibleProperties.parse(part[1]))
                        : Stream.of("%s:%s in the report, %1$s:%s now".formatted(part[0], part[1], mine.get(part[0]))))
                .collect(Collectors.joining("; "));
        return different.isEmpty() ? Optional.empty() : Optional.of(DIFFERENT + different);
    }

    private Map<String, String> parts() {
        var parts = new LinkedHashMap<String, String>();
        parts.put("detsim", detsim);
        parts.put("jdk", jdk);
        parts.put("cds", cds);
        parts.put("points", points);
        parts.put("asserts", asserts);
        parts.put("classes", classes);
        parts.putAll(new TreeMap<>(software));
        properties.ifPresent(visible -> parts.put(PROPERTIES, visible.toString()));
        return parts;
    }
}
