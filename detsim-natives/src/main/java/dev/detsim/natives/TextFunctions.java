package dev.detsim.natives;

import java.util.HashMap;
import java.util.Map;

/** Addresses in texts, as programs write them into their logs: they are other ones in each run, and are left out. */
final class TextFunctions {
    /** Formats without them; used by one thread at a time, as all C code is. */
    private static final Map<String, Long> WITHOUT = new HashMap<>();

    private TextFunctions() {
    }

    /** The format for {@code printf} that is used instead of this one: an empty text takes the place of an address. */
    static long format(long format) {
        String text = MemoryFunctions.text(format);
        return text.contains("%p") ? WITHOUT.computeIfAbsent(text.replace("%p", "0x%.0s"), MemoryFunctions::keep)
                : format;
    }

    /** {@code std::ostream::operator<<(const void *)}. */
    static long putAddress(long stream, long address) {
        return stream;
    }
}
