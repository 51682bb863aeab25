package dev.detsim.core.value;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.Access.Call;
import dev.detsim.core.trace.TraceEvent;
import java.lang.DetsimAccessTrace.Site;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read, write or call before it is put into words, which happens to few of them. Its methods are to be called in real mode.
 *
 * @param position the number of trace events before it
 * @param serial   the number of accesses before it
 * @param at       the thread and the time
 * @param operands the objects and values
 * @param origin   the access by which the thread got the target, if it was a recent one
 */
public record RawAccess(long position, long serial, Write.At at, Site site, Operands operands,
        @Nullable RawAccess origin) {
    /** The values that {@link DetsimAccessTrace#accessed} describes. They are the program's objects, so never compare or hash them. */
    public record Operands(@Nullable Object result, @Nullable Object target, List<@Nullable Object> arguments) {
    }

    /** Returns a copy that does not keep its origin, and all earlier origins, alive. */
    RawAccess withoutOrigin() {
        return new RawAccess(position, serial, at, site, operands, null);
    }

    /** Returns the event for a report. */
    TraceEvent event(ValueText texts, FieldHandles handles) {
        var values = IntStream.range(0, operands.arguments.size())
                .mapToObj(index -> text(operands.arguments.get(index), label(index, handles), texts)).toList();
        String result = text(operands.result, label(operands.arguments.size(), handles), texts);
        String variable = variable(texts, handles);
        var call = switch (site.kind) {
            case FIELD, FINAL_FIELD, ELEMENT -> Optional.<Call>empty();
            case CALL -> Optional.of(call(values, result));
            case HANDLE -> Optional.of(call(values.subList(1, values.size()), result));
        };
        String name = site.kind == DetsimAccessTrace.Kind.CALL ? targetName(texts) : variable;
        String action = switch (site.kind) {
            case FIELD, FINAL_FIELD -> assignment(variable, site.isWrite ? values.getFirst() : result);
            case ELEMENT -> assignment(targetName(texts) + "[" + values.getFirst() + "]",
                    texts.isSecretArray(operands.target, holder()) ? Secrets.MASK
                            : element(site.isWrite ? values.getLast() : result));
            case CALL, HANDLE -> describe(name, call.orElseThrow());
        };
        var source = Optional.ofNullable(origin).map(from -> from.variable(texts, handles));
        return new TraceEvent(at.step(), at.nanos(), at.node(), at.thread(), Kind.ACCESS,
                new Payload.Access(site.isWrite,
                        operands.target instanceof DetsimHolder ? at.node() + ":" + variable : variable, source, action,
                        site.frame, name,
                        objects(texts), isOpaque(handles), call),
                TraceEvent.Reach.NONE, 1, at.eventIndex());
    }

    /** Shows the values to the texts before any access is put into words, so that a secret is masked in earlier accesses too. */
    void showValues(ValueText texts, FieldHandles handles) {
        IntStream.range(0, operands.arguments.size())
                .forEach(index -> texts.see(operands.arguments.get(index), label(index, handles)));
        texts.see(operands.result, label(operands.arguments.size(), handles));
        texts.see(operands.target, holder());
    }

    /**
     * Returns the name for the argument at an index, or for the result after the last one. For a call, that is a key as in
     * {@code put("password", x)}, the method, or the field that holds the receiver. That field names no size or index.
     */
    private String label(int index, FieldHandles handles) {
        if (isField()) {
            return site.member;
        } else if (site.kind == DetsimAccessTrace.Kind.HANDLE) {
            return Optional.ofNullable(operands.target).flatMap(handles::fieldName).orElseGet(this::holder);
        }
        Object value = index < operands.arguments.size() ? operands.arguments.get(index) : operands.result;
        String receiver = value instanceof Number ? "" : holder();
        return SecretValues.label(value, index == 0 ? null : operands.arguments.getFirst(),
                SecretValues.label(value, site.member, receiver));
    }

    /** Returns the field from which the thread got the target, if that is known. */
    private String holder() {
        return origin != null && origin.isField() ? origin.site.member : "";
    }

    /** A class of the program can implement an interface of the JDK in any way. It is known only if it extends a concrete JDK class. */
    private boolean isOpaque(FieldHandles handles) {
        Object target = operands.target;
        if (target == null || site.kind != DetsimAccessTrace.Kind.CALL) {
            return target != null && site.kind == DetsimAccessTrace.Kind.HANDLE && handles.fieldName(target).isEmpty();
        }
        Class<?> type = target.getClass();
        while (type.getClassLoader() != null) {
            type = requireNonNull(type.getSuperclass());
        }
        return type == Object.class || Modifier.isAbstract(type.getModifiers());
    }

    /** Returns the names of the program's objects that it stored or returned. */
    private List<String> objects(ValueText texts) {
        return Stream
                .concat(Stream.of(Optional.ofNullable(operands.result)),
                        operands.arguments.stream().map(Optional::ofNullable))
                .flatMap(Optional::stream)
                .filter(value -> value.getClass().getClassLoader() != null && !(value instanceof Enum))
                .map(texts::name).toList();
    }

    /** Returns whether another access is to the same field, or to the same object of the JDK. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    boolean hasSameVariable(RawAccess other) {
        return operands.target == other.operands.target && (!isField() || site.member.equals(other.site.member));
    }

    /** Returns a name that is the same for all accesses to the same state. */
    private String variable(ValueText texts, FieldHandles handles) {
        Object target = operands.target;
        return switch (site.kind) {
            case FIELD, FINAL_FIELD -> Write.name(target, site.member, texts);
            case ELEMENT -> name(target, texts) + "[" + operands.arguments.getFirst() + "]";
            case CALL -> name(target, texts);
            case HANDLE -> name(operands.arguments.getFirst(), texts)
                    + Optional.ofNullable(target).flatMap(handles::fieldName).map(field -> "." + field).orElse("");
        };
    }

    /** A collection or an array is easier to recognize by the field that holds it. */
    private String targetName(ValueText texts) {
        return origin != null && origin.isField() ? Write.name(origin.operands.target, origin.site.member, texts)
                : name(operands.target, texts);
    }

    boolean isField() {
        return site.kind == DetsimAccessTrace.Kind.FIELD || site.kind == DetsimAccessTrace.Kind.FINAL_FIELD;
    }

    private String assignment(String name, String value) {
        return (site.isWrite ? "writes " : "reads ") + name + " = " + value;
    }

    /** The JVM uses the same instructions for arrays of booleans and of bytes. */
    private String element(String value) {
        return operands.target instanceof boolean[] ? Boolean.toString(!value.equals("0")) : value;
    }

    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    private Call call(List<String> arguments, String result) {
        Object returned = operands.result;
        boolean hasResult =
                returned != DetsimAccessTrace.PENDING && returned != Void.TYPE && returned != operands.target;
        return new Call(site.member, List.copyOf(arguments), hasResult ? Optional.of(result) : Optional.empty());
    }

    private static String describe(String receiver, Call call) {
        String text = receiver + "." + call.method() + "(" + String.join(", ", call.arguments()) + ")";
        return call.result().map(result -> text + " returns " + result).orElse("calls " + text);
    }

    /** The content of a collection or an array may have changed since the access, so only its name is shown. */
    private static String text(@Nullable Object value, String label, ValueText texts) {
        return value != null && (ValueText.isHeld(value) || value.getClass().isArray()) ? texts.name(value)
                : texts.of(value, label);
    }

    private static String name(@Nullable Object object, ValueText texts) {
        return object == null ? "null" : texts.name(object);
    }
}
