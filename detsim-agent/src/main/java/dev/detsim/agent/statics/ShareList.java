package dev.detsim.agent.statics;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.rewrite.RuleFile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The packages and classes that keep their static fields for the whole JVM: the file {@code shared.txt}, and those that
 * the user names.
 */
public final class ShareList {
    /** The property of the user's own: names separated by commas; after a minus, one of the product's that is not meant. */
    public static final String PROPERTY = "detsim.share";
    /** The property that names those in which all memory has scheduling points, in the same way. */
    public static final String MEMORY = "detsim.memory";
    private static final String MINUS = "-";
    private static final int MOST_QUOTED = 200;
    private static final String POINTS = "points ";
    private static final String NAME = "[\\p{L}_$][\\p{L}\\p{N}_$]*(\\.[\\p{L}_$][\\p{L}\\p{N}_$]*)*\\.?";
    private final List<String> names = new ArrayList<>();

    private ShareList(List<String> names) {
        for (String name : names) {
            this.names.add(internal(name));
        }
    }

    /** Why nothing comes of a name; that of a package ends with a slash, that of a class is internal. */
    @FunctionalInterface
    public interface Obstacle {
        /** In words that follow the name, or null if there is none. */
        @Nullable
        String to(String name);
    }

    /**
     * The list of the product, less what the user takes off, and what the user adds, in whatever order.
     *
     * @param property the property that names them
     * @param product the list of the product
     * @param value   the value of the property, or null
     * @param obstacle what is in the way of a name
     * @throws AgentException if a name is none, if nothing comes of it, or if what is to be taken off is not on the list
     */
    public static ShareList of(String property, List<String> product, @Nullable String value,
            Obstacle obstacle) {
        List<String> names = new ArrayList<>(product);
        List<String> added = new ArrayList<>();
        for (String part : value == null ? new String[0] : value.split(",")) {
            String name = part.trim();
            if (name.startsWith(MINUS)) {
                checkRemoval(property, name.substring(1), product);
                names.remove(name.substring(1));
            } else if (!name.isEmpty()) {
                check(property, name, obstacle);
                added.add(name);
            }
        }
        names.addAll(added);
        return new ShareList(names);
    }

    private static void checkRemoval(String property, String name, List<String> product) {
        if (!product.contains(name)) {
            throw new AgentException(
                    property + " removes [" + excerpt(name) + "]: expected one of the packages that are shared by"
                            + " default: " + product);
        }
    }

    private static void check(String property, String name, Obstacle obstacle) {
        if (!name.matches(NAME)) {
            throw new AgentException(
                    property + " names [" + excerpt(name) + "]: expected packages that end with a dot, such as"
                            + " [com.acme.metrics.], and classes, such as [com.acme.Registry], separated by commas");
        }
        String why = obstacle.to(internal(name));
        if (why != null) {
            throw new AgentException(property + " names [" + excerpt(name) + "]: " + why);
        }
    }

    private static String excerpt(String name) {
        return name.length() <= MOST_QUOTED ? name : name.substring(0, MOST_QUOTED) + "…";
    }

    /** The names in the file. */
    public static List<String> product() {
        return lines().stream().filter(line -> !line.startsWith(POINTS)).toList();
    }

    /** Those of them that have scheduling points all the same. */
    public static ShareList withPoints() {
        return new ShareList(lines().stream().filter(line -> line.startsWith(POINTS))
                .map(line -> line.substring(POINTS.length())).toList());
    }

    private static List<String> lines() {
        return RuleFile.rules(RuleFile.read(ShareList.class, "shared.txt"));
    }

    private static String internal(String name) {
        return name.replace('.', '/');
    }

    /** Whether a class, by its internal name, or each class of a package that ends with a slash, keeps its static state. */
    public boolean contains(String className) {
        for (String name : names) {
            if (className.startsWith(name) && (name.endsWith("/") || isOrIsNestedIn(className, name))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOrIsNestedIn(String className, String name) {
        return className.length() == name.length() || className.charAt(name.length()) == '$';
    }
}
