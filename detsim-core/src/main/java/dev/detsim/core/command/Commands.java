package dev.detsim.core.command;

import dev.detsim.Command;
import dev.detsim.Command.Result;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Decides what happens when a simulated process starts a program. The test's answers come first, and then the simulated commands. */
public final class Commands {
    /** The output of a stand-in for a program that is not simulated. */
    public static final String STAND_IN_OUTPUT = "output-of-a-stand-in";

    private static final Set<String> SHELLS = Set.of("sh", "bash");
    /** Maximum number of characters of a command line in an error message. */
    private static final int MAX_SHOWN = 200;

    private final List<Answers> answers;
    private final Function<String, Command> unknown;

    /**
     * Creates the commands of a process.
     *
     * @param answers the first one that knows a program applies
     * @param unknown takes the advice for any other program, and throws a refusal or returns a stand-in
     */
    public Commands(List<Answers> answers, Function<String, Command> unknown) {
        this.answers = answers;
        this.unknown = unknown;
    }

    /** Implements {@code ProcessBuilder.start}. For a library that {@code expectsNone}, a program without an answer is missing. */
    public Process start(ProcessBuilder builder, boolean expectsNone, Launch launch) throws IOException {
        List<String> words = List.copyOf(builder.command());
        Optional<Command> answer = answer(words.getFirst());
        File directory = builder.directory();
        if (answer.map(Command.MISSING::equals).orElse(expectsNone) || directory != null && !directory.isDirectory()) {
            throw new IOException("Cannot run program \"" + words.getFirst() + "\""
                    + (directory == null ? "" : " (in directory \"" + directory + "\")")
                    + ": error=2, No such file or directory");
        }
        return ChildProcess.start(builder, launch,
                program(words, directory == null ? Path.of("") : directory.toPath()));
    }

    private Optional<Command> answer(String program) {
        return answers.stream().flatMap(some -> some.find(nameOf(program)).stream()).findFirst();
    }

    private static String nameOf(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }

    private Callable<Result> program(List<String> words, Path directory) {
        String name = nameOf(words.getFirst());
        List<String> arguments = words.subList(1, words.size());
        return answer(name).<Callable<Result>>map(answer -> () -> answer.run(arguments))
                .or(() -> SHELLS.contains(name) ? shell(arguments, directory)
                        : FileCommands.find(name, arguments, directory))
                .orElseGet(() -> {
                    Command standIn = unknown.apply(advice(name, String.join(" ", words)));
                    return () -> standIn.run(arguments);
                });
    }

    private Optional<Callable<Result>> shell(List<String> arguments, Path directory) {
        if (arguments.size() != 2 || !arguments.getFirst().equals("-c")) {
            return Optional.empty();
        }
        return ShellScript.parse(arguments.getLast()).map(calls -> {
            var programs = new ArrayList<Callable<Result>>();
            for (ShellScript.Call call : calls) {
                programs.add(inShell(call.words(), directory));
            }
            return () -> run(calls, programs);
        });
    }

    private Callable<Result> inShell(List<String> words, Path directory) {
        List<String> arguments = words.subList(1, words.size());
        if (replacesShell(words)) {
            return program(arguments, directory);
        }
        if (words.getFirst().equals("echo") && arguments.stream().limit(1).noneMatch(word -> word.startsWith("-"))) {
            return () -> Command.output(String.join(" ", arguments) + "\n");
        }
        return program(words, directory);
    }

    private static boolean replacesShell(List<String> words) {
        return words.size() > 1 && words.getFirst().equals("exec");
    }

    private static Result run(List<ShellScript.Call> calls, List<Callable<Result>> programs) throws Exception {
        var all = Command.output("");
        for (int i = 0; i < calls.size(); i++) {
            if (i > 0 && calls.get(i - 1).mustSucceed() && all.status() != 0) {
                continue;
            }
            Result one = redirected(programs.get(i).call(), calls.get(i).redirections());
            all = new Result(one.status(), all.output() + one.output(), all.errors() + one.errors());
            if (replacesShell(calls.get(i).words())) {
                break;
            }
        }
        return all;
    }

    private static Result redirected(Result result, List<String> redirections) {
        var output = new StringBuilder();
        var errors = new StringBuilder();
        StringBuilder outputTo = output;
        StringBuilder errorsTo = errors;
        for (String redirection : redirections) {
            if (redirection.startsWith("2")) {
                errorsTo = redirection.endsWith("&1") ? outputTo : new StringBuilder();
            } else {
                outputTo = new StringBuilder();
            }
        }
        outputTo.append(result.output());
        errorsTo.append(result.errors());
        return new Result(result.status(), output.toString(), errors.toString());
    }

    private static String advice(String name, String line) {
        String shown = line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
        return """
                use node.command("%s", Command.MISSING), or make all commands of the calling library missing with %s
                The command line is [%s]. To supply its output, use node.command("%1$s", arguments -> Command.output("…")).
                sim.command answers for all nodes and for the test method. \
                To run a Java program, use sim.node("name").main(…).start()"""
                .formatted(name, DetsimNatives.optionForCaller(), shown.replace('\n', ' '));
    }
}
