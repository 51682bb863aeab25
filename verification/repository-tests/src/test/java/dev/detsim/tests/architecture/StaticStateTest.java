package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A daemon serves many builds, so detsim's own static fields must not carry anything from one to the next. */
class StaticStateTest {
    private static final Pattern MUTABLE = Pattern.compile("(?m)^ +(?:\\w+ )?static (?:(?!final |class |record |enum )"
            + "[^(){};=]* (\\w+)(?: =[^;]*)?;|final [^(){};=]* (\\w+) =\\s+(?:new (?:\\w*(?:Map|Set|List|Deque|Queue)|Atomic\\w+)"
            + "[<(]|\\w+\\.(?:newKeySet|newSetFromMap|synchronized\\w+)\\())");
    private static final Pattern IN_A_DAEMON =
            Pattern.compile(".*/detsim-(core|net|fs|check|runner|junit|kafka|postgres|servers.*)/src/main/.*");
    /** These describe the JVM or the machine, last for one run, serve only a test JVM, or are reset by the daemon itself. */
    private static final List<String> REVIEWED = List.of("Agents.present", "BrokerJars.unpacked", "BuildMemory.TEXTS",
            "BareAgent.discovery", "BareAgent.isDiscovering", "BareAgent.isInUse",
            "EarlyClasses.names", "EngineCheck.SKIPPED", "GradleWorker.HAS_WARNED", "GradleWorker.SHOWN",
            "HostDisks.WORLDS", "HostMain.current", "IdleChecks.CHECKS", "Initdb.KNOWN", "InitializerCopy.MADE",
            "LinePrefix.on", "MemoryLimit.HAS_WARNED", "MissedClasses.searched", "Numbers.PROCESSES",
            "OpenSessions.latest", "PerBuild.CONDITIONS", "PerBuild.RESETS", "PluginDaemon.connection",
            "PluginDaemon.isDecided", "PooledCarrier.IDLE", "ProgramLoader.KNOWN",
            "ReplayEntry.ASKED", "ReplayEntry.FOUND", "ReplayOrder.isReplayJvm", "Secrets.EXAMINED", "Secrets.KNOWN",
            "Secrets.openedFiles", "InliningLimits.isLowered",
            "SeedMemory.instance", "SeparateLoader.isStarted", "ServerVersion.known", "SessionCheck.OPEN",
            "SharedOutput.err", "SharedOutput.out", "SharedRunner.current", "SlowRuns.RUNS", "Snapshot.isWarm",
            "SuiteEntry.LAST", "Surroundings.RUNS", "Surroundings.sharedJvms", "TestHosts.IDLE", "TestJvm.client",
            "TrimmedFrames.OF_OTHER_JVMS", "Unblocker.captured", "Unblocker.worlds", "VmList.LOCK", "VmList.outside",
            "VmList.outsideCount", "WorkLength.CHILD_NANOS", "WorkLength.IS_RECORDING", "Workspace.instance",
            "Workspace.instance");

    @Test
    void mutableStaticFieldsAreResetOrReviewed() {
        assertThat(Repository.sources().stream().filter(file -> IN_A_DAEMON.matcher(file.toString()).matches())
                .flatMap(StaticStateTest::mutableFields))
                .as("create each new field with PerBuild, or list it here if no build can see another through it")
                .containsExactlyInAnyOrderElementsOf(REVIEWED);
    }

    private static Stream<String> mutableFields(Path file) {
        return MUTABLE.matcher(Repository.text(file)).results()
                .map(field -> file.getFileName().toString().replace(".java", ".")
                        + (field.group(1) == null ? field.group(2) : field.group(1)));
    }
}
