package dev.detsim.natives;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Addresses in texts, as programs write them into their logs: they are other ones in each run, and are left out. */
final class TextFunctions {
    /** Formats without them; used by one thread at a time, as all C code is. */
    private static final Map<String, Long> WITHOUT = new HashMap<>();

    private static final Pattern CONVERSION = Pattern.compile("%[-+ #0'\\d.*hljztL$]*(.)");

    private TextFunctions() {
    }

    /** The format for {@code printf} that is used instead of this one: an empty text takes the place of an address. */
    static long format(long format) {
        String text = MemoryFunctions.text(format);
        return text.contains("%p") ? WITHOUT.computeIfAbsent(text.replace("%p", "0x%.0s"), MemoryFunctions::keep)
                : format;
    }

    /**
     * Returns a new block with what a function such as {@code fprintf} writes. Only the arguments in integer registers can be seen here, so
     * the call fails, with the result 0, if the format needs others.
     */
    static long formatted(String function, long format, long... arguments) {
        String text = MemoryFunctions.text(format);
        var conversions = CONVERSION.matcher(text).results().filter(each -> !each.group(1).equals("%")).toList();
        if (conversions.size() > arguments.length || conversions.stream()
                .anyMatch(each -> !"diuoxXcsp".contains(each.group(1)) || each.group().matches(".*[*$].*"))) {
            return SystemFunctions.unknown(function + " with the format " + text.strip());
        }
        long used = format(format);
        int size = snprintf(0, 0, used, arguments) + 1;
        long block = MemoryFunctions.malloc(size);
        snprintf(block, size, used, arguments);
        return block;
    }

    private static int snprintf(long to, long size, long format, long[] arguments) {
        DetsimMode.enterReal();
        try {
            return (int) Foreign.callReal("snprintf", to, size, format, arguments[0], arguments[1], arguments[2],
                    arguments[3]);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** {@code std::ostream::operator<<(const void *)}. */
    static long putAddress(long stream, long address) {
        return stream;
    }
}
