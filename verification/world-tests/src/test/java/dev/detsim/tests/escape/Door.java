package dev.detsim.tests.escape;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A row of {@code doors.txt}.
 *
 * @param id   names its case
 * @param call what code calls; for what is refused, how the error begins, and after {@code " by "}, what leads there
 */
public record Door(String id, String call, Fate fate) {
    private static final String FILE = "doors.txt";

    /** All rows, in the order of the file. */
    public static List<Door> all() {
        List<Door> doors = new ArrayList<>();
        for (String line : text().split("\n")) {
            if (!line.isBlank() && !line.startsWith("#") && !line.startsWith("[")) {
                doors.add(parse(line));
            }
        }
        return doors;
    }

    private static Door parse(String line) {
        String[] columns = line.split(" \\| ", -1);
        if (columns.length != 4) {
            throw new IllegalArgumentException("[" + line + "] has " + columns.length + " columns; expected"
                    + " id | call | controlled, refused or real | note");
        }
        return new Door(columns[0], columns[1], Fate.valueOf(columns[2].toUpperCase(Locale.ROOT)));
    }

    private static String text() {
        try (InputStream in = Objects.requireNonNull(Door.class.getResourceAsStream(FILE), FILE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The call that the error names. */
    String refusedCall() {
        return call.replaceFirst(" by .*", "");
    }

    @Override
    public String toString() {
        return id;
    }
}
