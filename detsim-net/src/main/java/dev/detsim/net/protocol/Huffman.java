package dev.detsim.net.protocol;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Decodes the strings of HPACK (RFC 7541, appendix B). The code is canonical, so the length of each symbol defines it. */
final class Huffman {
    private static final int END_OF_STRING = 256;
    private static final int LONGEST = 30;
    /** The number of bits of each symbol, as a digit in base 36. */
    private static final String LENGTHS = "dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca"
            + "d67777777777777777777777878djde6f56565666577666567655677777fbeds"
            + "kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn"
            + "qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrqu";
    /** The symbols in the order of their codes. */
    private static final int[] SYMBOLS = IntStream.rangeClosed(0, END_OF_STRING).boxed()
            .sorted(Comparator.comparingInt(Huffman::length)).mapToInt(Integer::intValue).toArray();
    /** The number of codes of each length. */
    private static final int[] COUNTS = IntStream.rangeClosed(0, LONGEST)
            .map(bits -> (int) IntStream.of(SYMBOLS).filter(symbol -> length(symbol) == bits).count()).toArray();

    private Huffman() {
    }

    private static int length(int symbol) {
        return Character.digit(LENGTHS.charAt(symbol), Character.MAX_RADIX);
    }

    /** Returns one character for each byte that the input stands for. */
    static String decode(ByteBuffer in) {
        var text = new StringBuilder();
        int bits = 0;
        int rank = 0; // among the codes and prefixes with that many bits
        int shorter = 0; // the number of codes with fewer bits
        for (int bit = 0; bit < Byte.SIZE * in.limit(); bit++) {
            rank = rank << 1 | (in.get(bit / Byte.SIZE) >> (Byte.SIZE - 1 - bit % Byte.SIZE) & 1);
            int count = COUNTS[++bits];
            if (rank >= count) {
                rank -= count;
                shorter += count;
            } else if (SYMBOLS[shorter + rank] == END_OF_STRING) {
                throw new IllegalArgumentException("a string of HPACK contains the code for its end");
            } else {
                text.append((char) SYMBOLS[shorter + rank]);
                bits = 0;
                rank = 0;
                shorter = 0;
            }
        }
        return text.toString();
    }
}
