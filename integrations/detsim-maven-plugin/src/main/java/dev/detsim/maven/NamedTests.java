package dev.detsim.maven;

import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.surefire.api.testset.TestListResolver;

/**
 * The classes that {@code -Dtest} names. A module that has none of them is passed over, so that a printed command works in a build of many
 * modules. If all are, the name is wrong: nothing has run, and that must not pass.
 */
record NamedTests(String names) {
    /** Fails unless one of these directories has such a class. */
    void requireIn(List<Path> testClasses) throws MojoFailureException {
        var wanted = new TestListResolver(names);
        if (testClasses.stream().map(Path::toFile).flatMap(ClassNames::files)
                .anyMatch(file -> file.endsWith(".class") && wanted.shouldRun(file, null))) {
            return;
        }
        throw new MojoFailureException("No tests ran, because no module has a class that matches [-Dtest=" + names
                + "]: expected a test class or method, such as -Dtest=StockTest or -Dtest=StockTest#soldOut");
    }
}
