package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists the classes that write a real file or use a standard stream, so that a new output cannot forget {@code Secrets.mask}. */
class OutputBoundaryTest {
    private static final Pattern OUTPUT = Pattern.compile("java\\.lang\\.System\\.(out|err)"
            + "|java\\.nio\\.file\\.Files\\.(write|writeString|newOutputStream|newBufferedWriter)"
            + "|dev\\.detsim\\.runner\\.common\\.WholeFile\\.write|dev\\.detsim\\.agent\\.AtomicFile\\.write"
            + "|java\\.nio\\.channels\\.FileChannel\\.write|java\\.io\\.(FileOutputStream|FileWriter|RandomAccessFile)\\.<init>");

    /** They mask, or get text from {@code Plain}, {@code Json}, {@code MaskedOutput}, an event format or {@code Codec.masked}. */
    private static final List<String> MASKED = List.of("ClosingTable", "EventFile", "FailureFiles", "FailureReport",
            "GradleWorker",
            "OrderTest", "OutputFile", "ReplayScripts", "ReportFile", "Results", "RowsFile", "RunFiles", "SearchFiles",
            "SharedOutput",
            "Surroundings", "TraceViewer", "UnitWriter");
    /** Only the stated failure of a plan quotes the program, and {@code StatedFailure} masks it. */
    private static final List<String> PLANS =
            List.of("Corpus", "KeptPlan", "PlanFile", "SeedPlans", "WholeFile", "WorldRun");
    /** They print detsim's own words, or results that another class has masked. */
    private static final List<String> NO_DATA = List.of("Agents", "BuildMemory", "ChildJvm", "Connection", "DaemonLog",
            "DaemonMain", "Daemons", "Execution",
            "HashFile", "HostMain", "HostServer",
            "LedgerFile", "MemoryLimit", "OrdinaryReplay", "ProjectJvm", "ReplayMain",
            "SearchMemory", "SessionCheck",
            "Simulator", "SkipOption",
            "SweepDate", "SweepReplay", "TestHosts", "WorkLength");
    /** They write inside a world, or temporary files for another process that only the user can read. */
    private static final List<String> NO_OUTPUT =
            List.of("ChildProcess", "ChildProcesses", "CompiledTest", "PlainJvm", "PlainLauncher", "ProjectRun",
                    "WarmUpWorld");

    /** They pass on the output of tests that run without simulation, as the build would. */
    private static final List<String> UNSIMULATED = List.of("ProjectFallback");
    /** They copy the files that a test has published, unchanged as in a plain run. */
    private static final List<String> PUBLISHED = List.of("Attachment");

    @Test
    void everyOutputIsKnownToBeFreeOfSecrets() {
        assertThat(writers(Product.CLASSES.stream()
                .filter(type -> type.getPackageName().matches("dev\\.detsim(\\.(core|runner|junit|net)\\b.*)?"))))
                .as("A new output must pass its text through Secrets.mask. Then add its class to a list of this test")
                .isSubsetOf(Stream.of(MASKED, PLANS, NO_DATA, NO_OUTPUT, UNSIMULATED, PUBLISHED).flatMap(List::stream)
                        .toList());
    }

    @Test
    void aNewWriterIsNoticed() {
        assertThat(writers(new ClassFileImporter().importClasses(Writer.class).stream()))
                .containsExactly("OutputBoundaryTest");
    }

    private static List<String> writers(Stream<JavaClass> classes) {
        return classes.filter(type -> type.getAccessesFromSelf().stream().anyMatch(OutputBoundaryTest::isOutput))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")).distinct().toList();
    }

    private static boolean isOutput(JavaAccess<?> access) {
        return OUTPUT.matcher(access.getTargetOwner().getName() + "." + access.getName()).matches();
    }

    record Writer(Path file) {
        void write(String text) throws IOException {
            Files.writeString(file, text);
        }
    }
}
