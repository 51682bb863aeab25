package dev.detsim.core.world.handling;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A {@code catch} or {@code finally} block of the main code, and what its bytecode does with an exception. */
final class Handler {
    private static final Pattern LOGGER = Pattern.compile(".*(/\\w*Log(ger|ging)?(?![a-z])\\w*|/PrintStream)");
    private static final Pattern QUIET = Pattern.compile("(is)?(?i:debug|trace|fine|finer|finest)(Enabled)?");

    /** Its first line. */
    final StackTraceElement frame;
    private final MethodCode code;
    private final List<ExceptionCatch> entries;
    /** The instructions that only this handler reaches, without the copies of {@code finally} blocks. */
    private final List<Integer> block;

    Handler(StackTraceElement frame, MethodCode code) {
        this.frame = frame;
        this.code = code;
        var here = code.catches.stream().filter(entry -> code.lines.get(start(entry)) == code.line).toList();
        var typed = here.stream().filter(entry -> entry.catchType().isPresent()).toList();
        entries = typed.isEmpty() ? here : typed;
        BitSet others = MethodCode.reachable(IntStream.of(0).limit(entries.size()),
                at -> IntStream.concat(code.successors(at), code.catches.stream()
                        .filter(entry -> !entries.contains(entry) && code.position(entry.tryStart()) <= at
                                && at < code.position(entry.tryEnd()))
                        .mapToInt(this::start)));
        var otherLines = others.stream().mapToObj(code.lines::get).collect(Collectors.toSet());
        block = after().stream().filter(at -> !others.get(at)
                && (code.lines.get(at) == code.line || !otherLines.contains(code.lines.get(at)))).boxed().toList();
    }

    private int start(ExceptionCatch entry) {
        return code.position(entry.handler());
    }

    private BitSet after() {
        return MethodCode.reachable(entries.stream().mapToInt(this::start), code::successors);
    }

    /** Returns {@code catch} or {@code finally}. */
    String keyword() {
        return entries.stream().allMatch(entry -> entry.catchType().isEmpty()) && !entries.isEmpty() ? "finally"
                : "catch";
    }

    /** Returns whether a frame is at one of its own lines. */
    boolean contains(StackTraceElement other) {
        return OwnStack.isSameMethod(frame, other)
                && block.stream().anyMatch(at -> code.lines.get(at) == other.getLineNumber());
    }

    /** Returns whether every path through it ends in a {@code throw}. */
    boolean alwaysThrows() {
        BitSet after = after();
        return !entries.isEmpty()
                && after.stream().noneMatch(at -> code.instructions.get(at) instanceof ReturnInstruction
                        || code.successors(at).anyMatch(next -> next <= at && next < start(entries.getFirst())));
    }

    /** Returns whether it does anything but log: whether it throws, returns a value, sets a variable or calls other code. */
    boolean reacts() {
        return entries.isEmpty() || block.stream().anyMatch(at -> switch (code.instructions.get(at)) {
            case ThrowInstruction _, IncrementInstruction _ -> true;
            case ReturnInstruction exit -> exit.opcode() != Opcode.RETURN;
            case StoreInstruction _ -> entries.stream().noneMatch(entry -> start(entry) == at);
            case FieldInstruction field -> field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
            case InvokeInstruction call -> code.isStatement(at) && !isLogging(call);
            default -> false;
        });
    }

    /** Returns whether it always logs above the debug level. A test often runs with its loggers turned off. */
    boolean logs() {
        return block.stream().map(code.instructions::get).takeWhile(each -> !(each instanceof BranchInstruction))
                .anyMatch(each -> each instanceof InvokeInstruction call && isLogging(call)
                        && !QUIET.matcher(call.name().stringValue()).matches());
    }

    private static boolean isLogging(InvokeInstruction call) {
        return LOGGER.matcher(call.owner().asInternalName()).matches() || call.name().equalsString("printStackTrace");
    }
}
