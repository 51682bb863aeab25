package dev.detsim.core.world.diagnostics;

import dev.detsim.agent.ClassFileReader;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.reflect.AccessFlag;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields that a loop reads and that are neither volatile nor final. A thread that waits for one of them to change may
 * wait for ever, since the JVM need not look at it again (JLS 17.3 has this very loop).
 */
final class PlainReads {
    private PlainReads() {
    }

    /** What to ask about the loop that a thread is in; empty if it reads no such field, or its class file cannot be found. */
    static Optional<String> question(StackTraceElement at) {
        return classFile(at.getClassName()).flatMap(type -> type.methods().stream()
                .filter(method -> method.methodName().equalsString(at.getMethodName()))
                .flatMap(method -> method.code().stream()).flatMap(code -> loop(code, at.getLineNumber()))
                .flatMap(PlainReads::plainField).findFirst())
                .map(field -> "The field [" + field + "] is not volatile, so the loop at " + at + " may never see"
                        + " another thread's write to it.");
    }

    private static Optional<ClassModel> classFile(String name) {
        return Stream.of(Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader())
                .filter(loader -> loader != null)
                .flatMap(loader -> Stream.ofNullable(ClassFileReader.read(loader, name)))
                .findFirst().map(ClassFile.of()::parse);
    }

    /** The smallest loop with code of this line: from the target of a jump backwards to the jump. */
    private static Stream<CodeElement> loop(CodeModel code, int line) {
        List<CodeElement> all = code.elementList();
        BitSet ofLine = ofLine(all, line);
        return IntStream.range(0, all.size()).filter(end -> all.get(end) instanceof BranchInstruction)
                .mapToObj(end -> new int[] {start(all, ((BranchInstruction) all.get(end)).target(), end), end})
                .filter(loop -> !ofLine.get(loop[0], loop[1]).isEmpty())
                .min(Comparator.comparingInt(loop -> loop[1] - loop[0])).stream()
                .flatMap(loop -> all.subList(loop[0], loop[1]).stream());
    }

    private static BitSet ofLine(List<CodeElement> all, int line) {
        BitSet ofLine = new BitSet();
        boolean is = false;
        for (int i = 0; i < all.size(); i++) {
            is = all.get(i) instanceof LineNumber number ? number.line() == line : is;
            ofLine.set(i, is);
        }
        return ofLine;
    }

    /** Where the target is, if it is before the jump; else the jump itself, so that there is no loop. */
    private static int start(List<CodeElement> all, Label target, int end) {
        return IntStream.range(0, end)
                .filter(i -> all.get(i) instanceof LabelTarget label && label.label().equals(target))
                .findFirst().orElse(end);
    }

    private static Stream<String> plainField(CodeElement element) {
        return element instanceof FieldInstruction read
                && (read.opcode() == Opcode.GETFIELD || read.opcode() == Opcode.GETSTATIC) ? plainField(read)
                        : Stream.empty();
    }

    private static Stream<String> plainField(FieldInstruction read) {
        return classFile(read.owner().asInternalName()).stream().flatMap(type -> type.fields().stream())
                .filter(field -> field.fieldName().equals(read.name()))
                .filter(field -> !field.flags().has(AccessFlag.VOLATILE) && !field.flags().has(AccessFlag.FINAL))
                .map(field -> field.fieldName().stringValue());
    }
}
