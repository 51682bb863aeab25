package dev.detsim.core.vm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sets how much the JIT compilers inline, unless the user has. None of this changes a run.
 *
 * <p>All callers of a socket or a file lead into the same large part of the simulator, and a sweep is over before a copy for each of them
 * has paid. A small program gets about half of HotSpot's limits, which makes a warm seed a tenth to a third faster than the small limits do.
 * Those take over when the code cache shows that the program is large, because they save two fifths of the compile time.
 */
public final class CompilerLimits {
    /** The size of the compiled code from which the small limits apply. */
    private static final long LARGE_BYTES = 40 << 20;
    private static final List<MemoryPoolMXBean> CODE_CACHE =
            ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getName().startsWith("Code"))
                    .toList();

    /** The limits that have yet to be lowered. */
    private static List<Limit> generous = List.of();

    /** A flag of HotSpot, its default, and its values for a small and for a large program. */
    private record Limit(String flag, int usual, int ofSmall, int ofLarge) {
        boolean isDefault() {
            return DetsimVm.number(flag) == usual;
        }
    }

    private CompilerLimits() {
    }

    /** Sets the limits before the first world. */
    public static synchronized void begin() {
        // The code that creates a lambda's object has 504 bytes. The hook at a method's entry adds three bytes, and a recursive method that
        // C1 no longer inlines needs much more stack.
        generous = Stream.of(new Limit("InlineSmallCode", 2_500, 1_500, 600), new Limit("FreqInlineSize", 325, 160, 70),
                new Limit("C1MaxInlineSize", 35, 38, 38)).filter(Limit::isDefault).toList();
        generous.forEach(limit -> DetsimVm.setNumber(limit.flag, limit.ofSmall));
    }

    /** Lowers the limits if that is due. Call it outside the worlds. */
    public static synchronized void review() {
        if (!generous.isEmpty()
                && CODE_CACHE.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum() > LARGE_BYTES) {
            generous.forEach(limit -> DetsimVm.setNumber(limit.flag, limit.ofLarge));
            generous = List.of();
        }
    }
}
