package dev.detsim.ci;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** The commands that {@code .ci/run} calls in the root of the repository. They share the files in {@code target/ci}. */
public final class Main {
    private final Path root;
    private final Path run;
    private final PrintStream out;

    Main(Path root, PrintStream out) {
        this.root = root;
        this.out = out;
        run = root.resolve("target/ci");
    }

    /** Runs {@code plan [NAME]}, {@code check-fast}, {@code check-slow} or {@code summary}, and exits with status 1 if CI must fail. */
    public static void main(String[] arguments) {
        try {
            new Main(Path.of("").toAbsolutePath(), System.out).execute(List.of(arguments));
        } catch (CiException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    void execute(List<String> arguments) {
        switch (arguments.isEmpty() ? "" : arguments.get(0)) {
            case "plan" -> plan(arguments.subList(1, arguments.size()));
            case "check-fast" -> check("fast", TestClasses.in(root), Tier.FAST);
            case "check-slow" -> check("slow",
                    TestClasses.in(root).stream().filter(Plan.read(run.resolve("plan"))::selects).toList(), Tier.SLOW);
            case "summary" -> new Summary(run, out).print();
            default -> throw new CiException(
                    "%s is no command: expected plan, check-fast, check-slow or summary".formatted(arguments));
        }
    }

    private void plan(List<String> name) {
        var planner = new Planner(root, out);
        Turn turn = Turn.read(root);
        // Also for a named slice, which is where a contributor can notice a forgotten counter.
        out.printf("Turn %d has the slice [%s]. The turn %s.%n", turn.number(), planner.sliceOf(turn), turn.age());
        out.println("Raise .ci/turn by one in the first commit after a submission has landed, and at no other time.");
        Plan plan = name.isEmpty() ? planner.forTurn(turn) : planner.named(name.get(0));
        if (plan.entries().isEmpty()) {
            throw new CiException("%s selects no test: expected a line for it in %s".formatted(name, Slices.FILE));
        }
        plan.write(run.resolve("plan"));
        plan.parts().forEach(part -> out.printf("Selected classes of [%s]: %d%n", part, plan.ids(part).size()));
    }

    private void check(String directory, List<TestClass> selected, Tier tier) {
        var reports = Reports.read(run.resolve(directory));
        List<String> problems = new ExecutionCheck(root, reports).problems(selected, tier);
        if (!problems.isEmpty()) {
            throw new CiException(String.join("\n", problems));
        }
        out.printf("Every selected %s test has a result: %d in all%n", directory, reports.results().size());
    }
}
