package dev.detsim.agent.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.jdk.JdkImage;
import dev.detsim.agent.jdk.JdkNeeds;
import dev.detsim.agent.jdk.NamedMembers;
import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.TableFile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Wrong names, planted in what detsim needs: each is found. */
class JdkNeedsTest {
    private static final RewriteTable NO_ROWS = withoutRows();

    /** Its parts still tell which hooks are for this JDK. */
    private static RewriteTable withoutRows() {
        Map<String, byte[]> rewrites = new TreeMap<>(ProductFiles.rewrites());
        rewrites.replaceAll((file, content) -> file.equals("index.txt") ? content : new byte[0]);
        return RewriteTable.product(rewrites);
    }

    @Test
    void targetsThatAreMissingOrHaveNoBodyAreNamed() {
        RewriteTable table = table("""
                call java/lang/System.nanoTime()J H.a
                field java/lang/System.out:Ljava/io/PrintStream; H.b
                call java/lang/System.picoTime()J H.c
                head java/lang/System.nanoTime()J H.d
                """);
        assertThat(missing(table, Map.of())).containsExactly("t.txt:3: call java/lang/System.picoTime()J",
                "t.txt:4: head java/lang/System.nanoTime()J");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // Unsafe.objectFieldOffset(Thread.class, "eetop")
        "DetsimStop | eetop | eetoq | java/lang/Thread.eetoq",
        // DetsimMembers.method, by its name and by its descriptor
        "DetsimRealSockets | receive0 | receive1 | sun/nio/ch/DatagramChannelImpl.receive1(Ljava/io/FileDescriptor;JIJZ)I",
        "DetsimRealSockets | (ZLjava/io/FileDescriptor;III)I | (ZLjava/io/FileDescriptor;IIJ)I"
                + " | sun/nio/ch/Net.joinOrDrop4(ZLjava/io/FileDescriptor;IIJ)I",
        // DetsimMembers.constructor
        "DetsimPosixFiles | sun.nio.fs.UnixException | sun.nio.fs.UnixExcaption | sun/nio/fs/UnixExcaption.<init>(I)V",
        // DetsimMembers.offset, with the owner in a constant
        "DetsimPosixStructs$Attributes | st_mode | st_node | sun/nio/fs/UnixFileAttributes.st_node",
        // DetsimMembers.type
        "DetsimForeignLocks | java.util.concurrent.locks.ReentrantLock$Sync | java.util.concurrent.locks.ReentrantLock$Sunc"
                + " | java/util/concurrent/locks/ReentrantLock$Sunc",
        // DetsimMembers.value
        "DetsimClassTables | internTable | internTabla | java/lang/invoke/MethodType.internTabla",
        // What the stub of VirtualThread names
        "DetsimVirtualThreadNestmate | parkPermit | parkPermid | java/lang/VirtualThread.parkPermid:Z"})
    void aWrongNameInAHookIsFound(String hook, String right, String wrong, String found) {
        Map<String, byte[]> hooks = new TreeMap<>(ProductFiles.hooks());
        // They name what this JDK lacks.
        hooks.keySet().removeIf(name -> name.startsWith("java/lang/DetsimWindows"));
        hooks.compute("java/lang/" + hook, (name, classFile) -> Planted.replace(classFile, right, wrong));
        assertThat(missing(NO_ROWS, hooks)).contains(hook + ": " + found)
                .allSatisfy(line -> assertThat(line).startsWith(hook + ": "));
    }

    @Test
    void aNameThatNobodyCanReadIsRefused() {
        byte[] lookup = Objects.requireNonNull(ProductFiles.hooks().get("java/lang/DetsimMembers"));
        byte[] another = Planted.replace(lookup, "java/lang/DetsimMembers", "java/lang/DetsimOthers");
        assertThat(NamedMembers.of(lookup)).isEmpty();
        assertThatThrownBy(() -> NamedMembers.of(another)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("java/lang/DetsimOthers calls objectFieldOffset with an argument that is not a constant,"
                        + " so the JDK members that it needs cannot be determined");
    }

    /** Otherwise a name could be missing from what is checked. The hooks of Logback, Testcontainers and JNA look up members of those libraries only. */
    @Test
    void hooksFindMembersNowhereElse() {
        Set<String> lookups = Set.of("getDeclaredField", "getDeclaredMethod");
        Set<String> allowed =
                Set.of("java/lang/DetsimMembers", "java/lang/DetsimLogback", "java/lang/DetsimContainerHooks",
                        "java/lang/DetsimJnaHooks");
        assertThat(ProductFiles.hooks()).allSatisfy((name, classFile) -> assertThat(callsOfClass(classFile))
                .filteredOn(call -> !allowed.contains(name)).doesNotContainAnyElementsOf(lookups));
        assertThat(callsOfClass(Objects.requireNonNull(ProductFiles.hooks().get("java/lang/DetsimMembers"))))
                .contains("getDeclaredField");
    }

    /** Without those that have no name as an argument. */
    private static Set<String> callsOfClass(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG);
        Set<String> calls = new TreeSet<>();
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call && call.owner.equals("java/lang/Class")
                        && call.desc.startsWith("(Ljava/lang/String;")) {
                    calls.add(call.name);
                }
            }
        }
        return calls;
    }

    @Test
    void aUserIsToldAllOfItAndTheWayOut() {
        AgentException refusal = JdkNeeds.refusal(List.of("DetsimStop: java/lang/Thread.a", "t.txt:1: call b.c()V"));
        assertThat(refusal).hasMessage(
                """
                        this version of detsim does not support the JDK [%s] in [%s]. These members are missing or have no bytecode:
                          DetsimStop: java/lang/Thread.a
                          t.txt:1: call b.c()V
                        Run with another JDK build in [25,28), such as Eclipse Temurin, or update detsim.""",
                System.getProperty("java.vm.version"), System.getProperty("java.home"));
    }

    private static List<String> missing(RewriteTable table, Map<String, byte[]> hooks) {
        return new JdkNeeds(table, hooks).missing(JdkImage.running());
    }

    private static RewriteTable table(String rows) {
        return RewriteTable.parse(List.of(new TableFile("t.txt", rows)));
    }
}
