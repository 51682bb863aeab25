package dev.detsim.postgres.server;

import java.nio.file.Path;
import java.util.List;

/**
 * A data directory of which each server gets a copy.
 *
 * @param notices how the directory differs from the requested {@link Cluster}, one sentence each
 */
public record Template(Path directory, List<String> notices) {
}
