package dev.detsim.runner.plan;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.ClassFiles;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields that {@code detsim.watch} names: one by one, or all of a class. */
public final class WatchedFields {
    private static final String EXPECTED = "; expected names such as com.example.Lease.owner, or com.example.Lease for"
            + " all of its fields, separated by commas";
    private static final int MOST_NAMES = 3;

    private final ClassFiles classes;

    /** Those of classes that are found there. */
    public WatchedFields(ClassFiles classes) {
        this.classes = classes;
    }

    /**
     * Each as {@code com.example.Lease.owner}, with the class that declares it.
     *
     * @throws IllegalArgumentException if a name means none
     */
    public List<String> named(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(name -> !name.isEmpty()).flatMap(this::fields)
                .distinct().toList();
    }

    private Stream<String> fields(String name) {
        var whole = type(name);
        if (whole.isPresent()) {
            var all = fieldsOf(whole.get());
            if (all.isEmpty()) {
                throw unknown(name, whole.get() + " has no field");
            }
            return all.stream().map(field -> whole.get() + "." + field);
        }
        var dot = name.lastIndexOf('.');
        var field = name.substring(dot + 1);
        var type = type(name.substring(0, Math.max(0, dot)))
                .orElseThrow(
                        () -> unknown(name, "there is no such field or class on the class path" + nearClass(name)));
        return classes.declaring(type, field).map(declaring -> declaring + "." + field).map(Stream::of)
                .orElseThrow(() -> unknown(name, type + " has no such field" + nearField(type, field)));
    }

    private static IllegalArgumentException unknown(String name, String why) {
        return new IllegalArgumentException(
                "%s names [%s]: %s".formatted(Knob.WATCH.key(), EditedText.excerpt(name), why));
    }

    /** The name of a class as the JVM has it: a nested one is written like a class of a package. */
    private Optional<String> type(String name) {
        for (var binary = name; !binary.isEmpty();) {
            if (classes.find(binary).isPresent()) {
                return Optional.of(binary);
            }
            var dot = binary.lastIndexOf('.');
            binary = dot < 0 ? "" : binary.substring(0, dot) + "$" + binary.substring(dot + 1);
        }
        return Optional.empty();
    }

    private List<String> fieldsOf(String type) {
        return classes.find(type).stream().flatMap(ClassFiles::fields).map(field -> field.fieldName().stringValue())
                .toList();
    }

    private String nearField(String type, String field) {
        var all = fieldsOf(type);
        return Spelling.nearest(field, "", all).map(near -> "; did you mean " + type + "." + near + "?")
                .orElseGet(() -> all.isEmpty() ? "" : "; its fields are " + String.join(", ", all));
    }

    /** A class whose name was typed without its package, or with a slip, and perhaps a field of it. */
    private String nearClass(String name) {
        var own = classes.own();
        var dot = Math.max(0, name.lastIndexOf('.'));
        var field = name.substring(Math.min(name.length(), dot + 1));
        var fields = alike(name.substring(0, dot), own).filter(type -> classes.declaring(type, field).isPresent())
                .map(type -> type + "." + field).toList();
        var near = fields.isEmpty() ? alike(name, own).toList() : fields;
        return near.isEmpty() ? EXPECTED : "; did you mean " + String.join(" or ", near) + "?";
    }

    private static Stream<String> alike(String name, List<String> own) {
        var same = own.stream().filter(type -> simple(type).equalsIgnoreCase(simple(name))).distinct().toList();
        return same.isEmpty() ? Spelling.nearest(name, "", own).stream() : same.stream().limit(MOST_NAMES);
    }

    private static String simple(String type) {
        return type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
    }
}
