package dev.detsim.tests.architecture;

import dev.detsim.Call;
import dev.detsim.CallHold;
import dev.detsim.Calls;
import dev.detsim.Fault;
import dev.detsim.Integration;
import dev.detsim.Mailbox;
import dev.detsim.Names;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Traffic;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What users can write down of a class, one fact a line. */
final class ApiLines {
    /** Begins a fact that must not become more: what users have to write when they implement or annotate. */
    static final String DUTY = "users write ";
    /** What only detsim implements: these may get abstract methods. So may sealed interfaces. */
    private static final Set<Class<?>> IMPLEMENTED_BY_DETSIM =
            Set.of(Sim.class, Node.class, Network.class, Traffic.class, Names.class, Mailbox.class, Fault.class,
                    Integration.class, Call.class, Calls.class, CallHold.class);

    /** Said by the kind of the type. */
    private static final Set<String> METHODS_OF_ALL =
            Set.of("equals", "hashCode", "toString", "annotationType", "values", "valueOf");
    private static final Pattern SUPER_TYPES_OF_ALL =
            Pattern.compile("java\\.lang\\.(Object|Record|Enum<.*|annotation\\.Annotation)");

    private ApiLines() {
    }

    static Stream<String> of(Class<?> type) {
        return Stream.of(kinds(type), fields(type), constructors(type), methods(type), duties(type))
                .flatMap(facts -> facts).map(fact -> type.getName() + ": " + fact);
    }

    private static Stream<String> kinds(Class<?> type) {
        var kind = type.isAnnotation() ? "annotation"
                : type.isInterface() ? "interface" : type.isEnum() ? "enum" : "class";
        var parameters = type.getTypeParameters().length == 0 ? "" : " of " + names(type.getTypeParameters());
        return Stream.of(Stream.of(kind + parameters), pattern(type), superTypes(type)).flatMap(facts -> facts);
    }

    private static Stream<String> superTypes(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .map(ApiLines::name).filter(SUPER_TYPES_OF_ALL.asMatchPredicate().negate()).map("is a "::concat);
    }

    private static Stream<String> pattern(Class<?> type) {
        return type.isRecord() ? Stream.of("record" + names(
                Stream.of(type.getRecordComponents()).map(RecordComponent::getGenericType).toArray(Type[]::new)))
                : Stream.empty();
    }

    private static Stream<String> fields(Class<?> type) {
        return Stream.of(type.getDeclaredFields()).filter(field -> isOpen(field.getModifiers()))
                .map(field -> name(field.getGenericType()) + " " + field.getName() + constant(field));
    }

    /** The compiler copies constants into the classes of users. */
    private static String constant(Field field) {
        try {
            return field.getType().isPrimitive() || field.getType() == String.class ? " = " + field.get(null) : "";
        } catch (IllegalAccessException hidden) {
            return "";
        }
    }

    private static Stream<String> constructors(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors()).filter(made -> isOpen(made.getModifiers())).map(
                made -> "new" + names(made.getGenericParameterTypes()) + thrown(made.getGenericExceptionTypes()));
    }

    /** Inherited ones, too: they may move up. */
    private static Stream<String> methods(Class<?> type) {
        var hidden = Stream.of(type.getDeclaredMethods()).filter(method -> Modifier.isProtected(method.getModifiers()));
        return Stream.concat(Stream.of(type.getMethods()), hidden).filter(ApiLines::isOfDetsim).map(ApiLines::method)
                .distinct();
    }

    private static boolean isOfDetsim(Method method) {
        return !method.isSynthetic() && !METHODS_OF_ALL.contains(method.getName())
                && method.getDeclaringClass().getName().startsWith("dev.detsim.");
    }

    private static String method(Method method) {
        return (Modifier.isStatic(method.getModifiers()) ? "static " : "") + name(method.getGenericReturnType()) + " "
                + signature(method) + thrown(method.getGenericExceptionTypes());
    }

    private static Stream<String> duties(Class<?> type) {
        return !type.isInterface() || type.isSealed() || IMPLEMENTED_BY_DETSIM.contains(type) ? Stream.empty()
                : Stream.of(type.getMethods()).filter(ApiLines::isOfDetsim).filter(
                        method -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                        .map(method -> DUTY + signature(method)).distinct();
    }

    private static String signature(Method method) {
        return method.getName() + names(method.getGenericParameterTypes());
    }

    static boolean isOpen(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String thrown(Type... types) {
        return types.length == 0 ? "" : " throws " + names(types);
    }

    private static String names(Type... types) {
        return Arrays.stream(types).map(ApiLines::name).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(Type type) {
        return type.getTypeName();
    }
}
