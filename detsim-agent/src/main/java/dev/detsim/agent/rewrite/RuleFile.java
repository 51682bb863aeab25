package dev.detsim.agent.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A reader for the text files in the agent's jar that have one rule per line. */
public final class RuleFile {
    private RuleFile() {
    }

    /** Returns the text of a resource in the package of {@code owner}. */
    public static String read(Class<?> owner, String resource) {
        try (InputStream in = owner.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("the agent's jar has no [" + resource + "]");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the lines that are neither blank nor comments. */
    public static List<String> rules(String text) {
        List<String> rules = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                rules.add(line);
            }
        }
        return rules;
    }
}
