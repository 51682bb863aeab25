package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.ClassFiles;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Identifies a source line by its code instead of its number, so that edits elsewhere in the file make no difference. Not thread-safe. */
final class SourceLines {
    private final ClassFiles classes;
    private final Map<StackTraceElement, String> known = new HashMap<>();

    /** Creates a reader for the classes of a loader. */
    public SourceLines(ClassLoader loader) {
        classes = new ClassFiles(loader);
    }

    /**
     * Returns the frame's method, the names and constants that its line uses, and the number of equal lines before it in that method. A
     * lambda belongs to the method that contains it. Returns an empty text for a generated class.
     */
    public String identify(StackTraceElement frame) {
        return known.computeIfAbsent(frame, _ -> classes.find(frame.getClassName()).map(type -> identify(type, frame))
                .orElseGet(() -> frame.getLineNumber() > 0
                        ? name(frame.getClassName(), frame.getMethodName()) + ":" + frame.getLineNumber() : ""));
    }

    /**
     * Identifies the line at which a thread waits. At a monitor, the interpreter reports the first line inside the {@code synchronized} block,
     * and compiled code the line of the statement. Both count as the latter.
     */
    public String identifyWait(StackTraceElement frame) {
        var statements = new HashMap<Integer, Integer>();
        classes.find(frame.getClassName()).stream().flatMap(type -> type.methods().stream())
                .filter(method -> method.methodName().equalsString(frame.getMethodName()))
                .flatMap(method -> method.code().stream())
                .forEach(code -> collectMonitors(code, statements));
        return identify(new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(),
                statements.getOrDefault(frame.getLineNumber(), frame.getLineNumber())));
    }

    /** Returns the parameter types of the overload whose code has a frame's line, or contains the lambda that has it; empty if that is unknown. */
    public String parametersAt(StackTraceElement frame) {
        var own = Location.original(frame);
        var method = name(own.getClassName(), own.getMethodName());
        var byLine = new TreeMap<Integer, String>();
        classes.find(own.getClassName()).stream().flatMap(type -> type.methods().stream())
                .filter(each -> !each.flags().has(AccessFlag.SYNTHETIC)
                        && name(own.getClassName(), each.methodName().stringValue()).equals(method))
                .forEach(each -> each.code().stream().flatMap(CodeModel::elementStream)
                        .filter(LineNumber.class::isInstance)
                        .forEach(line -> byLine.putIfAbsent(((LineNumber) line).line(),
                                each.methodType().stringValue().replaceFirst("\\).*", ")"))));
        return Optional.ofNullable(byLine.floorEntry(own.getLineNumber())).map(Map.Entry::getValue).orElse("");
    }

    /** Maps the first line of each block to the line of its statement; for directly nested blocks, to that of the outermost. */
    private static void collectMonitors(CodeModel code, Map<Integer, Integer> statements) {
        int line = 0;
        boolean hasEntered = false;
        for (var element : code) {
            if (element instanceof LineNumber number) {
                if (hasEntered) {
                    statements.put(number.line(), statements.getOrDefault(line, line));
                }
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                hasEntered = instruction.opcode() == Opcode.MONITORENTER;
            }
        }
    }

    private static String identify(ClassModel type, StackTraceElement frame) {
        var method = name(frame.getClassName(), frame.getMethodName());
        var lines = new TreeMap<Integer, Set<String>>();
        type.methods().stream()
                .filter(each -> name(frame.getClassName(), each.methodName().stringValue()).equals(method))
                .flatMap(each -> each.findAttribute(Attributes.code()).stream()).forEach(code -> collect(code, lines));
        var own = lines.getOrDefault(frame.getLineNumber(), new TreeSet<>());
        return method + own + lines.headMap(frame.getLineNumber()).values().stream().filter(own::equals).count();
    }

    /** The words of a line form a set, because a compiler copies a {@code finally} block for each exit. */
    private static void collect(CodeAttribute code, Map<Integer, Set<String>> lines) {
        Set<String> words = new TreeSet<>();
        int offset = 0;
        for (var element : code) {
            if (element instanceof LineNumber number) {
                words = lines.computeIfAbsent(number.line(), _ -> new TreeSet<>());
            } else if (element instanceof Instruction instruction) {
                (instruction instanceof LoadInstruction load ? variable(code, load.slot(), offset) : word(instruction))
                        .ifPresent(words::add);
                offset += instruction.sizeInBytes();
            }
        }
    }

    private static Optional<String> word(Instruction instruction) {
        return Optional.ofNullable(switch (instruction) {
            case InvokeInstruction call -> name("", call.name().stringValue());
            case FieldInstruction field -> field.name().stringValue();
            case ConstantInstruction constant when constant.constantValue() instanceof Number
                    || constant.constantValue() instanceof String ->
                constant.constantValue().toString();
            default -> null;
        });
    }

    private static Optional<String> variable(CodeAttribute code, int slot, int offset) {
        return code.findAttributes(Attributes.localVariableTable()).stream()
                .flatMap(table -> table.localVariables().stream())
                .filter(local -> local.slot() == slot && local.startPc() <= offset
                        && offset < local.startPc() + local.length())
                .map(local -> local.name().stringValue()).findFirst();
    }

    private static String name(String type, String method) {
        return StatedFailure.withoutGeneratedParts(type + "." + method);
    }
}
