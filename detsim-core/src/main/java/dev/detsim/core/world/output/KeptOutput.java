package dev.detsim.core.world.output;

import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.Printing.When;
import dev.detsim.core.secret.MaskedOutput;
import dev.detsim.core.trace.Printed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What the nodes of a run have printed, until it is known what becomes of that: the last of it, if it is very much. */
final class KeptOutput {
    private static final int MOST = 1 << 22;
    private final boolean isWanted;
    private final ArrayDeque<Printed> pieces = new ArrayDeque<>();
    private int size;
    private long leftOut;

    KeptOutput(Printing printing) {
        isWanted = printing.when() == When.IF_IT_FAILED || printing.file().isPresent();
    }

    synchronized void add(boolean isError, byte[] bytes, int from, int length) {
        if (isWanted) {
            pieces.addLast(new Printed(isError, Arrays.copyOfRange(bytes, from, from + length)));
            size += length;
            while (size > MOST) {
                int first = pieces.removeFirst().bytes().length;
                size -= first;
                leftOut += first;
            }
        }
    }

    synchronized List<Printed> pieces() {
        List<Printed> all = new ArrayList<>();
        var out = new MaskedOutput(lines -> all.add(new Printed(false, lines)));
        var err = new MaskedOutput(lines -> all.add(new Printed(true, lines)));
        pieces.forEach(piece -> (piece.isError() ? err : out).write(piece.bytes(), 0, piece.bytes().length));
        out.flush();
        err.flush();
        if (leftOut > 0) {
            all.addFirst(new Printed(true, "detsim: %,d earlier bytes omitted%n".formatted(leftOut)
                    .getBytes(StandardCharsets.UTF_8)));
        }
        return all;
    }
}
