package dev.detsim.postgres.server;

import java.nio.file.Path;
import java.util.List;

/**
 * A data directory of which each server gets a copy.
 *
 * @param notices how the directory differs from the requested {@link Cluster}, one sentence each
 * @param lacksLanguage whether the locale names a language whose rules this installation cannot provide
 */
public record Template(Path directory, List<String> notices, boolean lacksLanguage) {
}
