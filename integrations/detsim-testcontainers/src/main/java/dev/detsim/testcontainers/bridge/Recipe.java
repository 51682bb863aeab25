package dev.detsim.testcontainers.bridge;

import java.util.List;
import java.util.SortedMap;

/**
 * What a test has asked of a container.
 *
 * @param repository  the image's name without registry and tag
 * @param tag         the image's tag, such as {@code 16-alpine}
 * @param environment the environment variables
 * @param command     the command, or an empty list for the image's own
 * @param files       the copied and mounted files by their paths in the container
 */
public record Recipe(String repository, String tag, SortedMap<String, String> environment, List<String> command,
        SortedMap<String, byte[]> files) {
}
