package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bytecode of the method of a frame, with the questions about its line that name or excuse a finding. Without line numbers, it has no instructions. */
final class MethodCode {
    final List<Instruction> instructions = new ArrayList<>();
    final List<Integer> lines = new ArrayList<>();
    final List<ExceptionCatch> catches = new ArrayList<>();
    final int line;
    /** The qualified name of its return type. */
    final String returnType;
    private final Map<Label, Integer> positions = new HashMap<>(); // never iterated

    private MethodCode(int line, String returnType) {
        this.line = line;
        this.returnType = returnType;
    }

    /** Returns the method of a frame in a class file. */
    static MethodCode at(byte @Nullable [] classFile, StackTraceElement frame) {
        return Stream.ofNullable(classFile).flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .filter(method -> method.methodName().equalsString(frame.getMethodName()))
                .flatMap(method -> method.code().stream()).map(code -> read(code, frame.getLineNumber()))
                .filter(code -> code.lines.contains(code.line)).findFirst().orElseGet(() -> new MethodCode(-1, ""));
    }

    /** Returns a frame at the first line of a method with this name; empty if the class file has none. */
    static Optional<StackTraceElement> firstLine(byte @Nullable [] classFile, String className, String name) {
        return Stream.ofNullable(classFile).map(ClassFile.of()::parse).flatMap(type -> type.methods().stream()
                .filter(method -> method.methodName().equalsString(name)).flatMap(method -> method.code().stream())
                .map(code -> new StackTraceElement(className, name, type.findAttribute(Attributes.sourceFile())
                        .map(source -> source.sourceFile().stringValue()).orElse(null),
                        read(code, 0).lines.getFirst())))
                .findFirst();
    }

    private static MethodCode read(CodeModel model, int wanted) {
        var result = model.parent().orElseThrow().methodTypeSymbol().returnType();
        var code = new MethodCode(wanted, result.packageName() + "." + result.displayName());
        int line = 0;
        for (var element : model) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case LabelTarget target -> code.positions.put(target.label(), code.instructions.size());
                case ExceptionCatch entry -> code.catches.add(entry);
                case Instruction instruction -> {
                    code.instructions.add(instruction);
                    code.lines.add(line);
                }
                default -> {
                }
            }
        }
        return code;
    }

    int position(Label label) {
        return requireNonNull(positions.get(label));
    }

    private IntStream all() {
        return IntStream.range(0, instructions.size());
    }

    /** Returns the positions of the calls in the frame's line. */
    IntStream calls() {
        return all().filter(at -> lines.get(at) == line && instructions.get(at) instanceof InvokeInstruction);
    }

    /** Returns the positions that can follow an instruction without an exception. */
    IntStream successors(int at) {
        return switch (instructions.get(at)) {
            case BranchInstruction jump when jump.opcode() == Opcode.GOTO || jump.opcode() == Opcode.GOTO_W ->
                IntStream.of(position(jump.target()));
            case BranchInstruction jump -> IntStream.of(at + 1, position(jump.target()));
            case TableSwitchInstruction table -> targets(table.defaultTarget(), table.cases());
            case LookupSwitchInstruction table -> targets(table.defaultTarget(), table.cases());
            case ReturnInstruction _, ThrowInstruction _ -> IntStream.empty();
            default -> IntStream.of(at + 1).filter(next -> next < instructions.size());
        };
    }

    private IntStream targets(Label otherwise, List<SwitchCase> cases) {
        return Stream.concat(Stream.of(otherwise), cases.stream().map(SwitchCase::target)).mapToInt(this::position);
    }

    /** Returns the positions that can be reached from some others. */
    static BitSet reachable(IntStream starts, IntFunction<IntStream> next) {
        var reached = new BitSet();
        var open = starts.boxed().collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            int at = open.pop();
            if (!reached.get(at)) {
                reached.set(at);
                next.apply(at).forEach(open::push);
            }
        }
        return reached;
    }

    /** Returns whether the line is in a loop. */
    boolean isInLoop() {
        return calls().anyMatch(call -> reachable(successors(call), this::successors).get(call));
    }

    private boolean coversLine(ExceptionCatch entry) {
        return calls().anyMatch(at -> position(entry.tryStart()) <= at && at < position(entry.tryEnd()));
    }

    /** Returns the first line of each {@code catch} block around the line. */
    IntStream linesOfCatches() {
        return catches.stream().filter(entry -> entry.catchType().isPresent() && coversLine(entry))
                .mapToInt(entry -> lines.get(position(entry.handler())));
    }

    /** Returns whether an instruction is a call that is made only for its effect. */
    boolean isStatement(int at) {
        return instructions.get(at) instanceof InvokeInstruction call && !call.name().equalsString("<init>")
                && (call.typeSymbol().returnType().equals(ConstantDescs.CD_void)
                        || instructions.get(at + 1).opcode() == Opcode.POP);
    }
}
