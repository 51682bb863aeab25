package dev.detsim.runner.explain;

import dev.detsim.runner.common.ClassFiles;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the fields that failing lines look at: those that they read, then those that the methods read which they call, then those of the rest of
 * the method that failed. Only the project's own classes are looked at, and only fields that can change.
 */
final class FailingLines {
    private static final int MOST_FIELDS = 8;
    private static final int MOST_FRAMES = 3;
    private static final int MOST_METHODS = 60;
    private static final int DEPTH = 4;
    private static final int ALL = -1;

    private final ClassFiles classes;
    private final Set<String> found = new LinkedHashSet<>();
    private final Deque<Part> parts = new ArrayDeque<>();
    private final Set<Part> seen = new HashSet<>();

    /** A method, or one line of it. */
    private record Part(String type, String method, String descriptor, int line, int depth) {
        boolean names(MethodModel other) {
            return other.methodName().equalsString(method)
                    && (descriptor.isEmpty() || other.methodType().equalsString(descriptor));
        }
    }

    private FailingLines(ClassFiles classes) {
        this.classes = classes;
    }

    /** Each field as {@code com.example.Lease.owner}, those that matter most first; {@code frames} are the innermost of the program. */
    static List<String> fields(ClassFiles classes, List<StackTraceElement> frames) {
        try {
            return new FailingLines(classes).fields(frames);
        } catch (RuntimeException unreadable) {
            return List.of(); // a report without values is better than none
        }
    }

    private List<String> fields(List<StackTraceElement> frames) {
        var first = frames.stream().limit(MOST_FRAMES).toList();
        first.forEach(frame -> add(new Part(frame.getClassName(), frame.getMethodName(), "",
                frame.getLineNumber(), DEPTH)));
        lookAtAll();
        first.stream().limit(1)
                .forEach(frame -> add(new Part(frame.getClassName(), frame.getMethodName(), "", ALL, 0)));
        lookAtAll();
        return found.stream().limit(MOST_FIELDS).toList();
    }

    private void add(Part part) {
        if (seen.size() < MOST_METHODS && classes.isOwn(part.type) && seen.add(part)) {
            parts.add(part);
        }
    }

    private void lookAtAll() {
        while (!parts.isEmpty() && found.size() < MOST_FIELDS) {
            var part = parts.remove();
            classes.find(part.type).ifPresent(type -> lookAt(part, type));
        }
    }

    /** A method may be inherited. */
    private void lookAt(Part part, ClassModel type) {
        var methods = type.methods().stream().filter(part::names).toList();
        methods.forEach(method -> code(method, part.line).forEach(element -> lookAt(part, element)));
        if (methods.isEmpty()) {
            ClassFiles.superclass(type).ifPresent(
                    parent -> add(new Part(parent, part.method, part.descriptor, part.line, part.depth)));
        }
    }

    private static List<CodeElement> code(MethodModel method, int line) {
        var code = new ArrayList<CodeElement>();
        var isWanted = line == ALL;
        for (var element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (element instanceof LineNumber number) {
                isWanted = line == ALL || number.line() == line;
            } else if (isWanted) {
                code.add(element);
            }
        }
        return code;
    }

    private void lookAt(Part part, CodeElement element) {
        switch (element) {
            case FieldInstruction read when read.opcode() == Opcode.GETFIELD || read.opcode() == Opcode.GETSTATIC ->
                field(read.owner().asInternalName().replace('/', '.'), read.name().stringValue());
            case InvokeInstruction call when part.depth > 0 ->
                add(new Part(call.owner().asInternalName().replace('/', '.'), call.name().stringValue(),
                        call.type().stringValue(), ALL, part.depth - 1));
            case InvokeDynamicInstruction lambda when part.depth > 0 ->
                lambda.bootstrapArgs().forEach(argument -> called(argument, part.depth));
            default -> {
                // looks at nothing
            }
        }
    }

    private void called(ConstantDesc argument, int depth) {
        if (argument instanceof DirectMethodHandleDesc method) {
            var owner = method.owner().descriptorString();
            add(new Part(owner.substring(1, owner.length() - 1).replace('/', '.'), method.methodName(),
                    method.lookupDescriptor(), ALL, depth - 1));
        }
    }

    private void field(String owner, String name) {
        Optional<String> declaring = classes.isOwn(owner) ? classes.declaring(owner, name) : Optional.empty();
        declaring.filter(type -> classes.find(type).stream().flatMap(ClassFiles::fields)
                .anyMatch(field -> field.fieldName().equalsString(name) && canChange(field)))
                .ifPresent(type -> found.add(type + "." + name));
    }

    /** Or what it holds can. */
    private static boolean canChange(FieldModel field) {
        return !field.flags().has(AccessFlag.FINAL) || field.fieldType().stringValue().startsWith("Ljava/util/")
                && !field.fieldType().stringValue().contains("/locks/");
    }
}
