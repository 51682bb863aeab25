package dev.detsim.maven;

import java.io.IOException;
import java.nio.file.Files;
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
    void requireIn(List<Path> testClasses) throws MojoFailureException, IOException {
        for (var classes : testClasses) {
            if (isIn(classes)) {
                return;
            }
        }
        throw new MojoFailureException("No tests ran, because no module has a class that matches [-Dtest=" + names
                + "]: expected a test class or method, such as -Dtest=StockTest or -Dtest=StockTest#soldOut");
    }

    private boolean isIn(Path classes) throws IOException {
        if (!Files.isDirectory(classes)) {
            return false;
        }
        var wanted = new TestListResolver(names);
        try (var files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString().replace('\\', '/'))
                    .filter(file -> file.endsWith(".class")).anyMatch(file -> wanted.shouldRun(file, null));
        }
    }
}
