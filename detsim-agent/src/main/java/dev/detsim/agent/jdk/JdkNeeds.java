package dev.detsim.agent.jdk;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.JdkVersion;
import dev.detsim.agent.table.Member;
import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What detsim uses of the JDK by name: the targets of its table, and the members that its hooks link to or name in strings. If one of them
 * were missing, detsim would miss something without a word, or fail in the middle of a run.
 *
 * @param hooks their class files, by internal name
 */
public record JdkNeeds(RewriteTable table, Map<String, byte[]> hooks) {
    private static final List<String> JDK = List.of("java/", "javax/", "jdk/", "sun/", "com/sun/", "apple/");
    private static final String JNA = "com/sun/jna/";

    /** Whether the JDK must have the target: it is neither of any class nor of a library, which may be missing. */
    public static boolean isOfJdk(Row row) {
        return isOfJdk(row.target().owner());
    }

    /** The same for a class, or the beginning of its name. */
    public static boolean isOfJdk(String className) {
        return JDK.stream().anyMatch(className::startsWith) && !className.startsWith(JNA);
    }

    /** All that a JDK lacks, each with who needs it. */
    public List<String> missing(JdkImage jdk) {
        return missing(jdk, owner -> true);
    }

    /** The same for an image that may have been linked without some modules. */
    public List<String> missingIfWhole(JdkImage jdk) {
        return missing(jdk, jdk::hasPackageOf);
    }

    private List<String> missing(JdkImage jdk, Predicate<String> isExpected) {
        List<String> missing = new ArrayList<>(table.rows().stream().filter(JdkNeeds::isOfJdk)
                .filter(row -> isExpected.test(row.target().owner()) && !exists(row, jdk)).map(Row::describe).sorted()
                .toList());
        hooks.entrySet().stream().filter(hook -> table.needs(hook.getKey())).forEach(hook -> {
            String name = hook.getKey();
            byte[] classFile = hook.getValue();
            Set<String> members = new TreeSet<>(LinkedMembers.missing(jdk, classFile));
            NamedMembers.of(classFile).stream().filter(member -> !NamedMembers.isIn(jdk, member)).forEach(members::add);
            members.stream().filter(member -> isExpected.test(owner(member)))
                    .forEach(member -> missing.add(name.substring(name.lastIndexOf('/') + 1) + ": " + member));
        });
        return missing;
    }

    private static boolean exists(Row row, JdkImage jdk) {
        Member target = row.target();
        return jdk.outline(target.owner())
                .flatMap(type -> JdkImage.declared(type, target.name(), target.descriptor()))
                .filter(part -> !(row instanceof Row.Body) || part.hasBody()).isPresent();
    }

    private static String owner(String member) {
        String name = member.replaceFirst("^static ", "");
        return name.indexOf('.') < 0 ? name : name.substring(0, name.indexOf('.'));
    }

    /** What a user is told whose JDK lacks this. */
    public static AgentException refusal(Collection<String> missing) {
        return new AgentException("this version of detsim does not support the JDK ["
                + System.getProperty("java.vm.version") + "] in [" + System.getProperty("java.home")
                + "]. " + describe(missing) + "\nRun with another JDK build in " + JdkVersion.RANGE
                + ", such as Eclipse Temurin, or update detsim.");
    }

    /** The list, with a headline. */
    public static String describe(Collection<String> missing) {
        return "These members are missing or have no bytecode:\n  " + String.join("\n  ", missing);
    }
}
