package dev.detsim.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import dev.detsim.core.random.Draws;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/** What would make a run depend on anything but its seed has no place in the simulator. */
class DeterminismRulesTest {
    private static final String[] SIMULATOR =
            {"dev.detsim", "dev.detsim.core..", "dev.detsim.net..", "dev.detsim.fs..", "dev.detsim.natives.."};

    /** Methods that ask an object, or the elements of a collection, for {@code equals} or {@code hashCode}. */
    private static final Set<String> COMPARING =
            Set.of("equals", "hashCode", "contains", "containsKey", "indexOf", "lastIndexOf", "remove");

    /** A carrier without a world waits a while for the next. {@code HeapWatch} runs outside the world, beside the watchdog. */
    @Test
    void onlyIdleCarriersAndTheHeapWatchReadTheRealClock() {
        noClasses().that(resideInAnyPackage(SIMULATOR).and(not(named("dev.detsim.core.vm.PooledCarrier")))
                .and(not(named("dev.detsim.core.world.diagnostics.HeapWatch"))))
                .should().callMethod(System.class, "nanoTime")
                .orShould().callMethod(System.class, "currentTimeMillis")
                .orShould().callMethod(Instant.class, "now")
                .orShould().dependOnClassesThat(belongToAnyOf(Clock.class))
                .check(Product.CLASSES);
    }

    @Test
    void randomnessComesFromTheSeed() {
        noClasses().that(resideInAnyPackage(SIMULATOR)).should().callMethod(Math.class, "random")
                .orShould().dependOnClassesThat(belongToAnyOf(Random.class, SplittableRandom.class,
                        ThreadLocalRandom.class, UUID.class))
                .check(Product.CLASSES);
    }

    /** {@code eventually} and the waits for a node run in a thread of the world, in virtual time. */
    @Test
    void nothingSleeps() {
        noClasses()
                .that(resideInAnyPackage(SIMULATOR).and(not(named("dev.detsim.core.run.WorldSim")))
                        .and(not(named("dev.detsim.core.node.NodeWaits"))))
                .should().callMethod(Thread.class, "sleep", long.class)
                .orShould().callMethod(Thread.class, "sleep", Duration.class)
                .check(Product.CLASSES);
    }

    /**
     * One line says that the agent was attached late, before any world; {@code SharedOutput} stands before the real streams.
     * {@code StreamFunctions} prints for C code, and {@code ChildProcess} for a helper program, to the streams of their process.
     * {@code Simulator} prints the result of a plan, between runs.
     */
    @Test
    void nothingPrints() {
        noClasses().that(resideInAnyPackage(SIMULATOR).and(not(named("dev.detsim.core.run.Agents")))
                .and(not(named("dev.detsim.core.world.output.SharedOutput")))
                .and(not(named("dev.detsim.Simulator"))).and(not(named("dev.detsim.core.command.ChildProcess")))
                .and(not(named("dev.detsim.natives.StreamFunctions")))).should()
                .accessField(System.class, "out")
                .orShould().accessField(System.class, "err").check(Product.CLASSES);
    }

    /** Everybody else gets what was drawn, as data. A thread draws what its own code asks for, an object its hash. */
    @Test
    void onlySchedulesFaultsAndTheRulesOfNetworkAndDiskDraw() {
        noClasses().that(not(resideInAnyPackage("dev.detsim.core.schedule", "dev.detsim.core.fault",
                "dev.detsim.core.random", "dev.detsim.core.process", "dev.detsim.net.model",
                "dev.detsim.net.model.rule", "dev.detsim.fs.fault")
                .or(named("dev.detsim.fs.jdk.HostDisks")).or(named("dev.detsim.fs.jdk.DiskTimes"))
                .or(named("dev.detsim.core.world.ContainerTimes"))
                .or(named("dev.detsim.runner.search.exhaustive.CallSiteAgenda"))
                .or(named("dev.detsim.runner.search.exhaustive.SampledCalls"))
                .or(named("dev.detsim.net.jdk.KernelTimers")).or(named("dev.detsim.runner.plan.StartDates"))))
                .should().callMethodWhere(drawing()).check(Product.CLASSES);
    }

    private static DescribedPredicate<JavaMethodCall> drawing() {
        return DescribedPredicate.describe("draw", call -> call.getTargetOwner().isEquivalentTo(Draws.class)
                && !Set.of("mix", "key").contains(call.getName()));
    }

    /** So that each change of a disk is a value, which one method sees and notes: the loss of power takes some back. */
    @Test
    void disksAreChangedByChangesOnly() {
        noClasses().that(not(named("dev.detsim.fs.model.Change").or(named("dev.detsim.fs.model.Place"))
                .or(named("dev.detsim.fs.model.UnsyncedBytes")).or(named("dev.detsim.fs.model.Content"))))
                .should().callMethodWhere(changingADisk()).check(Product.CLASSES);
        noClasses().that(not(named("dev.detsim.fs.model.UnsyncedChanges"))).should()
                .callMethodWhere(DescribedPredicate.describe("make a change",
                        call -> call.getTargetOwner().getName().equals("dev.detsim.fs.model.Change")))
                .check(Product.CLASSES);
    }

    private static DescribedPredicate<JavaMethodCall> changingADisk() {
        Set<String> types = Set.of("Inode", "Directory", "RegularFile", "Content");
        Set<String> changes =
                Set.of("put", "remove", "linked", "unlinked", "renamed", "touched", "set", "write", "truncate");
        return DescribedPredicate.describe("change what is on a disk",
                call -> call.getTargetOwner().getPackageName().equals("dev.detsim.fs.model")
                        && types.contains(call.getTargetOwner().getSimpleName()) && changes.contains(call.getName()));
    }

    /** An address is a value; sockets, channels and files are what a model stands for. */
    @Test
    void modelsKnowNoInternalsOfTheJdk() {
        noClasses().that().resideInAPackage("..model..").should().dependOnClassesThat(
                resideInAnyPackage("jdk.internal..", "sun..", "java.net..", "java.nio.channels..", "java.nio.file..")
                        .and(not(named("java.net.InetAddress").or(named("java.net.InetSocketAddress")))))
                .orShould().dependOnClassesThat(DescribedPredicate.describe("are hooks",
                        type -> type.getName().startsWith("java.lang.Detsim")))
                .check(Product.CLASSES);
    }

    /** Their order of iteration follows hash codes. Declare the interface, and say at the field why none iterates. */
    @Test
    void noFieldIsDeclaredAsAHashTable() {
        noFields().that().areDeclaredInClassesThat(resideInAnyPackage(SIMULATOR))
                .should().haveRawType("java.util.HashMap").orShould().haveRawType("java.util.HashSet")
                .check(Product.CLASSES);
    }

    /** Objects of the program may be equal without being the same, and what their methods do is not known. */
    @Test
    void objectsOfTheProgramAreNotAskedWhetherTheyAreEqual() {
        noClasses().that(resideInAnyPackage(SIMULATOR)).should().callMethodWhere(comparing(Object.class))
                .check(Product.CLASSES);
        noClasses().that(named("dev.detsim.core.vm.Snapshot").or(named("dev.detsim.core.vm.MonitorOwner"))
                .or(named("dev.detsim.core.vm.LockGraph"))).should()
                .callMethodWhere(comparing(Collection.class))
                .orShould().callMethodWhere(comparing(Map.class)).check(Product.CLASSES);
    }

    private static DescribedPredicate<JavaMethodCall> comparing(Class<?> type) {
        return DescribedPredicate.describe("compare elements of " + type.getSimpleName(),
                call -> type == Object.class == call.getTargetOwner().isEquivalentTo(Object.class)
                        && call.getTargetOwner().isAssignableTo(type) && COMPARING.contains(call.getName()));
    }

    private static DescribedPredicate<JavaClass> named(String name) {
        return DescribedPredicate.describe(name, type -> type.getName().startsWith(name));
    }
}
