package dev.detsim.tests.exhaustive;

import java.io.IOException;
import java.net.URI;

/** Application code that downloads a reply, and retries until it begins. With a flaw, it takes a broken reply for the whole. */
record Catalog(URI source, boolean acceptsPart) {
    String download() {
        var text = new StringBuilder();
        while (text.isEmpty()) {
            try {
                var connection = source.toURL().openConnection();
                connection.setReadTimeout(5_000);
                try (var body = connection.getInputStream()) {
                    for (int next = body.read(); next >= 0; next = body.read()) {
                        text.append((char) next);
                    }
                }
            } catch (IOException e) {
                text.setLength(acceptsPart ? text.length() : 0);
            }
        }
        return text.toString();
    }
}
