package dev.detsim.maven;

import dev.detsim.runner.common.plugin.NameCheck;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.jvm.launch.ProofLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/** Fails a build that has not done what its command line asks for. */
record BuildChecks(MavenSession session) {
    /** The test JVM rejects these names too, but only after its tests have run, and only if there are tests. */
    void requireKnownOptions() throws MojoFailureException {
        var given = given();
        var errors = NameCheck.errors(given, given.keySet(), System.getenv());
        if (!errors.isEmpty()) {
            throw new MojoFailureException(String.join("\n", errors));
        }
    }

    /** Call it after the last module. The modules of a parallel build may not be compiled yet. */
    void requireNamedTests(MavenProject current) throws MojoFailureException {
        String names = given().getOrDefault("test", "");
        var modules = session.getProjects();
        if (!names.isBlank() && !session.isParallel() && current.equals(modules.get(modules.size() - 1))) {
            new NamedTests(names).requireIn(
                    modules.stream().map(module -> Path.of(module.getBuild().getTestOutputDirectory())).toList());
        }
    }

    /** Fails unless the failures in the report of {@code detsim.prove} have been checked. */
    void requireProof(ProofLedger ledger) throws MojoFailureException {
        boolean isAsked = new OptionValues(List.of(given(), System.getenv())).get("detsim.prove").isPresent();
        boolean isSelection = given().containsKey("test") || given().containsKey("it.test")
                || session.getProjects().size() < session.getAllProjects().size();
        var error = isAsked || !ledger.entries().isEmpty() ? ledger.errorOfBuild(isSelection).orElse("") : "";
        if (!error.isEmpty()) {
            throw new MojoFailureException(error);
        }
    }

    private Map<String, String> given() {
        return OptionValues.texts(session.getUserProperties());
    }
}
