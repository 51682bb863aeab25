package dev.detsim.runner.run;

import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.common.ClassFiles;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes code that runs on the way to a failure, such as the message of an assertion or a {@code catch} block that rethrows. */
final class FailurePaths {
    private final List<CodeElement> code;
    private final Map<Label, Integer> labels = new HashMap<>();
    private final List<ExceptionCatch> handlers;

    private FailurePaths(CodeModel method) {
        code = method.elementList();
        handlers = method.exceptionHandlers();
        for (int index = 0; index < code.size(); index++) {
            if (code.get(index) instanceof LabelTarget target) {
                labels.put(target.label(), index);
            }
        }
    }

    /** Returns whether a method in a stack trace can only end by throwing an exception, once the call that it is making has returned. */
    static boolean leadsToFailure(ClassLoader loader, StackTraceElement[] stack) {
        var classes = new ClassFiles(loader);
        return IntStream.range(1, stack.length).filter(index -> !ProgramFrames.isDetsim(stack[index]))
                .anyMatch(index -> classes
                        .find(stack[index].getClassName()).stream().flatMap(type -> type.methods().stream())
                        .filter(method -> method.methodName().equalsString(stack[index].getMethodName()))
                        .flatMap(method -> method.code().stream())
                        .anyMatch(method -> new FailurePaths(method).mustThrow(stack[index].getLineNumber(),
                                stack[index - 1].getMethodName())));
    }

    private boolean mustThrow(int line, String callee) {
        var open = new ArrayDeque<>(calls(line, callee));
        var seen = new BitSet();
        boolean canThrow = false;
        while (!open.isEmpty()) {
            int index = open.pop();
            if (index < code.size() && !seen.get(index)) {
                seen.set(index);
                if (code.get(index) instanceof ReturnInstruction) {
                    return false;
                }
                canThrow |= isThrow(code.get(index));
                successors(index).forEach(open::push);
            }
        }
        return canThrow;
    }

    /** Returns all calls of the line if none has the name, as with a lambda or an intercepted method. */
    private List<Integer> calls(int line, String callee) {
        var all = new ArrayList<Integer>();
        for (int index = 0, current = 0; index < code.size(); index++) {
            if (code.get(index) instanceof LineNumber number) {
                current = number.line();
            } else if (current == line && code.get(index) instanceof InvokeInstruction) {
                all.add(index);
            }
        }
        var named = all.stream().filter(index -> ((InvokeInstruction) code.get(index)).name().equalsString(callee))
                .toList();
        return named.isEmpty() ? all : named;
    }

    private Stream<Integer> successors(int index) {
        var element = code.get(index);
        Stream<Label> jumps = switch (element) {
            case BranchInstruction branch -> Stream.of(branch.target());
            case TableSwitchInstruction table -> targets(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> targets(lookup.cases(), lookup.defaultTarget());
            default -> Stream.empty();
        };
        var caught =
                handlers.stream().filter(handler -> at(handler.tryStart()) <= index && index < at(handler.tryEnd()))
                        .map(ExceptionCatch::handler);
        boolean endsHere =
                isThrow(element) || (element instanceof BranchInstruction branch && branch.opcode() == Opcode.GOTO);
        return Stream.concat(Stream.concat(jumps, caught).map(this::at),
                endsHere ? Stream.empty() : Stream.of(index + 1));
    }

    private static Stream<Label> targets(List<SwitchCase> cases, Label otherwise) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise));
    }

    private int at(Label label) {
        return labels.getOrDefault(label, code.size());
    }

    /** Every assertion library has a static method {@code fail}, which always throws. */
    private static boolean isThrow(CodeElement element) {
        return element instanceof ThrowInstruction
                || (element instanceof InvokeInstruction call && call.opcode() == Opcode.INVOKESTATIC
                        && call.name().equalsString("fail"));
    }
}
