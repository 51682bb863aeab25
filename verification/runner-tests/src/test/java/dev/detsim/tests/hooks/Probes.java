package dev.detsim.tests.hooks;

import dev.detsim.agent.table.Hook;
import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the rewrite rules and hook methods of an agent jar that apply to this operating system and JDK. */
final class Probes {
    private final AgentFiles jar;
    private final RewriteTable table;

    Probes(AgentFiles jar) {
        this.jar = jar;
        this.table = jar.table();
    }

    /** Returns a probe for each rule. A guard does not count, because it also runs when the rule has no effect. */
    List<Probe> rules() {
        return table.rows().stream().map(row -> marker(row, hooks(row).getFirst())).toList();
    }

    /** Returns the marker methods for all calls that rules insert, including those of guards. */
    List<Probe> markers() {
        return table.rows().stream().flatMap(row -> hooks(row).stream().distinct().map(hook -> marker(row, hook)))
                .toList();
    }

    /** In old class files, the name of a called method must be a Java identifier. */
    private static Probe marker(Row row, Hook hook) {
        return new Probe(row.source().file() + " " + row.kind() + " " + row.target() + " " + hook.name(), hook.owner(),
                (row.source() + hook.name()).replaceAll("[.:-]", "_") + "()V");
    }

    /** Returns the hooks that a rule calls, starting with the one that has the rule's effect. */
    private static List<Hook> hooks(Row row) {
        return switch (row) {
            case Row.Call call -> Stream.of(call.hook(), call.superHook()).filter(Objects::nonNull).toList();
            case Row.Own own -> List.of(own.hook(), own.write());
            case Row.Site site -> List.of(site.hook());
            case Row.Entry entry -> entry.guard() == null ? List.of(entry.hook())
                    : List.of(entry.hook(), entry.guard().hook());
            case Row.Inherited inherited -> List.of(inherited.hook());
            case Row.Head head -> List.of(head.hook());
            case Row.Loop loop -> List.of(loop.hook());
            case Row.Argument argument -> List.of(argument.hook());
            case Row.Result result -> List.of(result.hook());
            case Row.Exit exit -> List.of(exit.hook());
            case Row.Refusal _ -> List.of(Row.Refusal.HOOK);
            case Row.Bracket bracket -> List.of(bracket.mode().enter(), bracket.mode().leave());
        };
    }

    /**
     * Returns a probe for each public static method of the hook classes, and of the classes that the agent inserts calls to. A rule's own
     * hook needs none, because it runs whenever the rule does.
     */
    List<Probe> hookMethods() {
        Set<String> called = stringsOfAgent();
        markers().forEach(marker -> called.add(marker.owner()));
        List<Hook> ofRules = table.rows().stream().map(row -> hooks(row).getFirst()).toList();
        List<Probe> probes = new ArrayList<>();
        for (byte[] classFile : jar.directory("hooks/java/lang/", ".class").values()) {
            ClassModel type = ClassFile.of().parse(classFile);
            String owner = type.thisClass().asInternalName();
            if (table.needs(owner) && (owner.endsWith("Hooks") || called.contains(owner))) {
                type.methods().stream().filter(Probes::isPublicStatic)
                        .filter(method -> !ofRules.contains(new Hook(owner, method.methodName().stringValue())))
                        .map(Probes::signature).forEach(method -> probes
                                .add(new Probe(owner.substring("java/lang/".length()) + "." + method, owner, method)));
            }
        }
        return probes;
    }

    private static boolean isPublicStatic(MethodModel method) {
        return method.flags().has(AccessFlag.PUBLIC) && method.flags().has(AccessFlag.STATIC);
    }

    static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    private Set<String> stringsOfAgent() {
        Set<String> strings = new HashSet<>();
        for (byte[] classFile : jar.directory("dev/detsim/agent/", ".class").values()) {
            for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
                if (entry instanceof StringEntry string) {
                    strings.add(string.stringValue());
                }
            }
        }
        return strings;
    }
}
