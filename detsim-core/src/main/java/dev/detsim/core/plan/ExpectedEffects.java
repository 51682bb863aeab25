package dev.detsim.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The side effects of a test without its error, as in {@code insert into orders 0+1/2 at com.example.Orders.place(Orders.java:20)}. A plan
 * has them, so that its replay needs no second run.
 * Semicolons separate the {@linkplain Row rows}, and {@code none} expects nothing.
 */
public record ExpectedEffects(List<Row> rows) {
    /** The expectation of a run that only records its effects. */
    public static final ExpectedEffects NONE = new ExpectedEffects(List.of());
    static final String EXPECTED = "none, or effects separated by semicolons,"
            + " such as insert into orders 0+1/2 at com.example.Orders.place(Orders.java:20)";

    private static final Pattern ROW = Pattern
            .compile("(\\S.*?) (\\d{1,9})\\+(\\d{1,9})/(\\d{1,9}) at (.+)\\.([^.]+)\\(([^()]*):(-?\\d{1,9})\\)");

    /**
     * The counts of one kind of effect.
     *
     * @param earlier the number that other operations have before the disturbed one is complete
     * @param own     the number that the disturbed operation has
     * @param total   the number in the whole run
     * @param place   the line of the main code that causes it
     */
    public record Row(String kind, int earlier, int own, int total, StackTraceElement place) {
        @Override
        public String toString() {
            return kind + " " + earlier + "+" + own + "/" + total + " at " + place.getClassName() + "."
                    + place.getMethodName() + "(" + Objects.toString(place.getFileName(), "") + ":"
                    + place.getLineNumber() + ")";
        }
    }

    /** Parses the text of {@link #toString}; empty if it is malformed. */
    public static Optional<ExpectedEffects> parse(String text) {
        if (text.equals(NONE.toString())) {
            return Optional.of(NONE);
        }
        var rows = new ArrayList<Row>();
        for (String row : text.split("; ", -1)) {
            Matcher parts = ROW.matcher(row);
            if (!parts.matches()) {
                return Optional.empty();
            }
            rows.add(new Row(parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)),
                    Integer.parseInt(parts.group(4)), new StackTraceElement(parts.group(5), parts.group(6),
                            parts.group(7).isEmpty() ? null : parts.group(7), Integer.parseInt(parts.group(8)))));
        }
        return Optional.of(new ExpectedEffects(List.copyOf(rows)));
    }

    @Override
    public String toString() {
        return rows.isEmpty() ? "none" : rows.stream().map(Row::toString).collect(Collectors.joining("; "));
    }
}
