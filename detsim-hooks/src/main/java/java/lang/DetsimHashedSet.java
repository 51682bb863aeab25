package java.lang;

/** An approximate set of numbers, with one bit for each. It can contain a number that was never added. */
final class DetsimHashedSet {
    final long[] words;

    /** Creates a set with a number of bits that is a power of two. */
    DetsimHashedSet(int bits) {
        words = new long[bits / Long.SIZE];
    }

    void add(long key) {
        int bit = DetsimHashes.positive(key);
        words[bit / Long.SIZE & words.length - 1] |= 1L << bit;
    }
}
