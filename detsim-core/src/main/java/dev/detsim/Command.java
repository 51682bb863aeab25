package dev.detsim;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * A test's answer to a helper program that the code under test starts with {@link ProcessBuilder} or {@link Runtime#exec(String[])}:
 *
 * <pre>{@code
 * node.command("setsid", Command.MISSING);
 * node.command("hostname", arguments -> Command.output("db1\n"));
 * }</pre>
 *
 * <p>An answer runs on a thread of its own in the calling process, so it can sleep and use the node's disk. It gets no standard input.
 */
@FunctionalInterface
public interface Command {
    /** A program that is not installed. Starting it throws an {@link java.io.IOException}, and a shell reports status 127. */
    Command MISSING = arguments -> new Result(127, "", "command not found\n");

    /**
     * Returns the result of one run of the program. An exception fails the test.
     *
     * @param arguments the words after the program's name
     */
    Result run(List<String> arguments) throws Exception;

    /** Returns the result of a program that prints this text and exits with status 0. */
    static Result output(String text) {
        return new Result(0, text, "");
    }

    /**
     * How a program ends.
     *
     * @param status its exit status, from 0 to 255
     * @param output its standard output, which the caller reads as UTF-8
     * @param errors its standard error
     */
    record Result(int status, String output, String errors) {
        /** Checks the components. */
        public Result {
            requireNonNull(output, "output of a command is [null]: expected a text, which may be empty");
            requireNonNull(errors, "errors of a command are [null]: expected a text, which may be empty");
            if (status < 0 || status > 255) {
                throw new IllegalArgumentException("exit status of a command is [" + status + "]: expected 0 to 255");
            }
        }
    }
}
