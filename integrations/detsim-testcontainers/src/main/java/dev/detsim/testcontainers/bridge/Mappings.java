package dev.detsim.testcontainers.bridge;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** The images that the test has mapped to nodes. */
public final class Mappings {
    /** By repository. Like the test's own static fields, this one starts empty in each run. */
    private static final Map<String, Function<GenericContainer<?>, Image>> IMAGES =
            Collections.synchronizedMap(new TreeMap<>());

    /** The image of a container, with the name of its first node. */
    record Match(String nodeName, Image image) {
    }

    private Mappings() {
    }

    /** Maps all tags of an image. */
    public static void put(DockerImageName name, Function<GenericContainer<?>, Image> image) {
        IMAGES.put(name.getRepository(), image);
    }

    static Optional<Match> find(DockerImageName name, GenericContainer<?> container) {
        return List.copyOf(IMAGES.entrySet()).stream()
                .filter(entry -> Server.isOneOf(name, Pattern.quote(entry.getKey())))
                .findFirst().map(entry -> new Match(nodeName(entry.getKey()), entry.getValue().apply(container)));
    }

    private static String nodeName(String repository) {
        return repository.replaceFirst(".*/", "").replaceAll("[^a-z0-9]+", "-");
    }
}
