package dev.detsim.core.plan;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Assigns the fixed inputs of a property to seeds. The assignment repeats, so any {@code tries} consecutive seeds run every fixed input.
 * All other seeds get a random input.
 *
 * @param first the lowest seed that runs a fixed input
 * @param count the number of fixed inputs
 * @param tries the number of seeds after which the assignment repeats
 */
public record InputOrder(Source source, int first, int count, int tries) {
    /** The syntax, for error messages. */
    public static final String EXPECTED = "list COUNT, or edges COUNT from FIRST of TRIES";

    private static final Pattern TEXT =
            Pattern.compile("list ([1-9]\\d{0,9})|edges ([1-9]\\d{0,9}) from (\\d{1,10}) of ([1-9]\\d{0,9})");

    /** The origin of the fixed inputs. */
    public enum Source {
        /** The rows of a table, an exhaustive enumeration, or the inputs of a fixed random seed. */
        LIST,
        /** The edge cases of the generators. */
        EDGES
    }

    /** Returns the order in which each seed runs one of {@code count} listed inputs. */
    public static InputOrder list(int count) {
        return new InputOrder(Source.LIST, 0, count, count);
    }

    /** Parses the result of {@link #toString}; empty if the text has another form. */
    public static Optional<InputOrder> parse(String text) {
        var match = TEXT.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        try {
            var order = match.group(1) != null ? list(Integer.parseInt(match.group(1)))
                    : new InputOrder(Source.EDGES, Integer.parseInt(match.group(3)), Integer.parseInt(match.group(2)),
                            Integer.parseInt(match.group(4)));
            return Optional.of(order).filter(_ -> order.first <= order.tries - order.count);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the index of the fixed input that a seed runs; empty if the seed gets a random input. */
    public OptionalInt index(long seed) {
        int index = Math.floorMod(seed, tries) - first;
        return index >= 0 && index < count ? OptionalInt.of(index) : OptionalInt.empty();
    }

    @Override
    public String toString() {
        return source == Source.LIST ? "list " + count : "edges " + count + " from " + first + " of " + tries;
    }
}
