package dev.detsim.junit.suite;

import dev.detsim.agent.option.OptionLookup;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;

/**
 * Which classes run in worlds.
 *
 * @param in  names of classes, with their package or without, of packages, and tags, each as {@code tag:name}
 * @param out the same, for what is left out
 */
record Selection(List<String> in, List<String> out) {
    static final Selection NOTHING = new Selection(List.of(), List.of());
    static final Selection ALL = new Selection(List.of(""), List.of());
    private static final String TAG = "tag:";

    /** Reads the value of {@code detsim.all}. */
    static Selection of(String text) {
        var names = Arrays.stream(text.replaceAll("(tag:|[-!])\\s+", "$1").split("[,;\\s]+")).map(Selection::name)
                .filter(Predicate.not(String::isEmpty)).toList();
        if (names.size() == 1
                && (OptionLookup.isFalse(names.getFirst()) || names.getFirst().equalsIgnoreCase("none"))) {
            return NOTHING;
        }
        var in = names.stream().filter(Predicate.not(Selection::isOut)).toList();
        var out = names.stream().filter(Selection::isOut).map(name -> name.substring(1)).toList();
        var isAll = in.isEmpty() && !out.isEmpty() || in.stream().anyMatch(Selection::isAll);
        return new Selection(isAll ? ALL.in : names.isEmpty() ? List.of(text) : in, out);
    }

    /** Without what others write around it: {@code com.example.*}, {@code tag: slow}, and {@code !} for a minus. */
    private static String name(String part) {
        var name = part.replaceFirst("^!", "-");
        var bare = name.contains(TAG) ? name : name.replaceFirst("[.*]+$", "");
        return bare.isEmpty() || bare.equals("-") ? name : bare;
    }

    private static boolean isOut(String name) {
        return name.startsWith("-") && name.length() > 1;
    }

    private static boolean isAll(String name) {
        return name.matches("\\*+") || OptionLookup.isTrue(name) || name.equalsIgnoreCase("all");
    }

    /** Returns whether a test is to run in worlds, given its top-level class and the suites around that. */
    boolean contains(List<TestDescriptor> tops) {
        return tops.stream().anyMatch(top -> matches(in, top)) && tops.stream().noneMatch(top -> matches(out, top));
    }

    private static boolean matches(List<String> names, TestDescriptor found) {
        var className = found.getSource().flatMap(TestTree::classNameOf).orElse("");
        return names.stream().anyMatch(name -> isNameOf(name, className)
                || name.startsWith(TAG) && isTagged(found, name.substring(TAG.length())));
    }

    /** Whether a name is that of a class or of a package around it. */
    static boolean isNameOf(String name, String className) {
        return name.isEmpty() || className.equals(name) || className.startsWith(name + ".")
                || !name.contains(".") && className.endsWith("." + name);
    }

    private static boolean isTagged(TestDescriptor found, String tag) {
        return found.getTags().stream().anyMatch(own -> own.getName().equals(tag));
    }

    /** The tags, without {@code tag:}. */
    Stream<String> tags() {
        return Stream.concat(in.stream(), out.stream()).filter(name -> name.startsWith(TAG))
                .map(name -> name.substring(TAG.length()));
    }

    /** What is not a tag: somebody must have that name. */
    Stream<String> names() {
        return Stream.concat(in.stream(), out.stream()).filter(name -> !name.isEmpty() && !name.startsWith(TAG));
    }
}
