package dev.detsim.runner.output;

import dev.detsim.agent.ClassFileReader;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** The places within a line of code at which another thread can have its turn, in bytes from where the line begins. */
final class LineCode {
    private final String called;
    private final List<Integer> accesses = new ArrayList<>();
    private final List<Integer> returns = new ArrayList<>();

    private LineCode(String called) {
        this.called = called;
    }

    /**
     * The likeliest first: after the method of the JDK in which the thread went on, or else before the last access of the line, when it has
     * read what it is about to change.
     *
     * @param loader finds the class
     * @param called that method, such as {@code ReentrantLock.unlock}; empty if there was none
     */
    static List<Integer> places(ClassLoader loader, String type, String method, int line, String called) {
        var code = new LineCode(called.substring(called.lastIndexOf('.') + 1));
        Optional.ofNullable(ClassFileReader.read(loader, type))
                .ifPresent(bytes -> ClassFile.of().parse(bytes).methods().stream()
                        .filter(one -> one.methodName().equalsString(method)).flatMap(one -> one.code().stream())
                        .forEach(body -> code.read(body, line)));
        var places = new LinkedHashSet<>(code.returns);
        places.addAll(code.accesses.reversed());
        places.add(0);
        return List.copyOf(places);
    }

    /** Code of a {@code finally} is there several times: the first of them counts. */
    private void read(CodeModel body, int line) {
        int at = 0;
        int begin = -1;
        boolean isThere = false;
        for (var element : body) {
            if (element instanceof LineNumber number) {
                isThere = number.line() == line && (begin < 0 || isThere);
                begin = isThere && begin < 0 ? at : begin;
            } else if (element instanceof Instruction instruction) {
                if (isThere) {
                    add(instruction, at - begin);
                }
                at += instruction.sizeInBytes();
            }
        }
    }

    private void add(Instruction instruction, int offset) {
        if (isAccess(instruction.opcode())) {
            accesses.add(offset);
        }
        if (instruction instanceof InvokeInstruction call && call.name().equalsString(called)) {
            returns.add(offset + instruction.sizeInBytes());
        }
    }

    private static boolean isAccess(Opcode opcode) {
        return switch (opcode.kind()) {
            case FIELD_ACCESS, ARRAY_LOAD, ARRAY_STORE, INVOKE, MONITOR -> true;
            default -> false;
        };
    }
}
