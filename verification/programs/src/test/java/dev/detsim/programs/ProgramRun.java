package dev.detsim.programs;

import java.util.List;

/**
 * How a program ran under a seed.
 *
 * @param program its name
 * @param seed    the seed
 * @param result  what came out
 * @param hash    of the trace; empty on a plain JVM
 */
record ProgramRun(String program, long seed, String result, String hash) {
    private static final String COLUMNS = "\t";

    /** The same as {@link #line} had it. */
    static ProgramRun parse(String line) {
        List<String> columns = List.of(line.split(COLUMNS, -1));
        return new ProgramRun(columns.get(0), Long.parseLong(columns.get(1)), columns.get(2), columns.get(3));
    }

    /** One line of text. */
    String line() {
        return String.join(COLUMNS, program, Long.toString(seed), result.replaceAll("\\s+", " "), hash);
    }

    /** What can be compared with a plain JVM. */
    ProgramRun withoutHash() {
        return new ProgramRun(program, seed, result, "");
    }
}
