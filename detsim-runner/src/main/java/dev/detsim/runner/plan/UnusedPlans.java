package dev.detsim.runner.plan;

import dev.detsim.core.build.PerBuild;
import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Spelling;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Warns of saved plans that no test would run. Each warning appears once in a JVM, which may have a test run for each class. */
public record UnusedPlans(Corpus corpus, Consumer<String> console) {
    private static final Set<String> PRINTED = PerBuild.set();
    /** Maximum depth of the search for misplaced plans, which also ends a cycle of symbolic links. */
    private static final int DEPTH = 8;

    /** Checks the directory, the names of its files, and that the classes and methods in the plans exist. */
    public void checkAll(ClassLoader loader) {
        var directory = corpus.directory();
        if (!Files.exists(directory)) {
            warn("detsim.corpus is [%s], but there is no such directory, so no saved plan runs: %s".formatted(directory,
                    similar(directory.toAbsolutePath()).map("did you mean [%s]?"::formatted)
                            .orElse("correct the name, or create the directory if you have no plans yet")));
            return;
        }
        var plans = corpus.files();
        descendants(directory, DEPTH).filter(file -> !plans.contains(file) && isMeantAsPlan(file))
                .forEach(file -> warn(("the plan %s never runs: expected a file whose name ends in [.txt], directly in"
                        + " [%s]; rename or move it").formatted(file, directory)));
        var names = new TestNames(loader);
        corpus.heads().forEach(plan -> plan.test().flatMap(names::missing).ifPresent(why -> warn(plan, why)));
    }

    /** Checks the plans for one method against all of its invocations, of which there is at least one. */
    public void checkMethod(List<Subject> invocations) {
        var first = invocations.getFirst();
        var method = TestNames.withoutLabel(first.qualified());
        corpus.heads().filter(plan -> plan.test().map(TestNames::withoutLabel).filter(method::equals).isPresent())
                .filter(plan -> invocations.stream().noneMatch(plan::isFor) && !isForOtherOverload(plan, first))
                .forEach(plan -> warn(plan, "its method has no such invocation or overload"));
    }

    private static boolean isForOtherOverload(PlanHead plan, Subject test) {
        var own = test.id().replaceFirst("\\[\\d+]$", "");
        return test.isOverloaded() && plan.overload()
                .map(id -> !id.startsWith(own) && TestNames.hasSignature(test.type(), id)).orElse(true);
    }

    /** Documentation may quote a plan, and another JVM may be writing a {@code .part} file. */
    private static boolean isMeantAsPlan(Path file) {
        var name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".txt") || !name.endsWith(".md") && !name.endsWith(".part") && PlanHead.isPlan(file);
    }

    private static Stream<Path> descendants(Path directory, int depth) {
        return children(directory).flatMap(child -> Files.isRegularFile(child) ? Stream.of(child)
                : depth > 0 ? descendants(child, depth - 1) : Stream.empty());
    }

    private static Stream<Path> children(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of).map(File::toPath).sorted();
    }

    private static Optional<Path> similar(Path missing) {
        var siblings = Stream.ofNullable(missing.getParent()).flatMap(UnusedPlans::children).filter(Files::isDirectory)
                .map(sibling -> sibling.getFileName().toString()).toList();
        return Spelling.nearest(missing.getFileName().toString(), "", siblings).map(missing::resolveSibling);
    }

    private void warn(PlanHead plan, String why) {
        warn("the plan %s matches no test: it is for [%s], but %s. Correct its line [test], or delete it"
                .formatted(plan.file(), EditedText.excerpt(plan.test().orElseThrow()), EditedText.excerpt(why)));
    }

    private void warn(String text) {
        if (PRINTED.add(text)) {
            console.accept("detsim: warning: " + text);
        }
    }
}
