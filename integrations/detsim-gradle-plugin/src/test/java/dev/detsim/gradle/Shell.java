package dev.detsim.gradle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs commands as somebody types them in a folder. */
record Shell(Path folder) {
    /** All that the command printed. */
    String run(String command) throws IOException {
        var process =
                new ProcessBuilder("bash", "-c", command).directory(folder.toFile()).redirectErrorStream(true).start();
        try (var output = process.getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static boolean isThere(String program) throws IOException {
        return !new Shell(Path.of(".")).run("command -v '" + program + "'").isBlank();
    }

    /** Puts a message where people look, and hands it on. */
    static String say(String message) {
        System.out.println(message);
        return message;
    }
}
