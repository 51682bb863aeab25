package dev.detsim.core.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A range of tokens whose brackets are matched. A position is <em>outer</em> if no brackets of the range enclose it. */
final class Tokens {
    private final List<SqlToken> all;
    /** For an opening bracket, the position of its closing one. For any other token, its own position. */
    private final int[] ends;
    private final int from;
    private final int to;

    private Tokens(List<SqlToken> all, int[] ends, int from, int to) {
        this.all = all;
        this.ends = ends;
        this.from = from;
        this.to = to;
    }

    static Tokens of(List<SqlToken> all) {
        int[] ends = new int[all.size()];
        var open = new ArrayDeque<Integer>();
        for (int at = 0; at < ends.length; at++) {
            ends[at] = at;
            if (all.get(at).is("(") || all.get(at).is("[")) {
                open.push(at);
            } else if ((all.get(at).is(")") || all.get(at).is("]")) && !open.isEmpty()) {
                ends[open.pop()] = at;
            }
        }
        return new Tokens(all, ends, 0, ends.length);
    }

    int size() {
        return to - from;
    }

    /** Returns a token, or {@link SqlToken#NONE} outside the range. */
    SqlToken get(int at) {
        return at >= 0 && at < size() ? all.get(from + at) : SqlToken.NONE;
    }

    /** Returns the position after a token, or after the brackets that it opens. */
    int after(int at) {
        return at < size() ? ends[from + at] - from + 1 : at + 1;
    }

    Tokens slice(int start, int end) {
        int first = Math.min(start, size());
        return new Tokens(all, ends, from + first, from + Math.clamp(end, first, size()));
    }

    Tokens from(int start) {
        return slice(start, size());
    }

    /** Returns the tokens between the brackets that open at a position. */
    Tokens inside(int at) {
        return slice(at + 1, after(at) - 1);
    }

    Stream<SqlToken> stream() {
        return all.subList(from, to).stream();
    }

    IntStream outerPositions() {
        return IntStream.iterate(0, at -> at < size(), this::after);
    }

    /** Returns the first outer position of some keywords or symbols, or else the size. */
    int find(String... syntax) {
        List<String> wanted = List.of(syntax);
        return outerPositions().filter(at -> wanted.stream().anyMatch(get(at)::is)).findFirst().orElse(size());
    }

    boolean has(String... syntax) {
        return find(syntax) < size();
    }

    /** Returns the first position from a given one on that has none of some keywords. */
    int skip(int start, Set<String> keywords) {
        int at = start;
        while (get(at).isIn(keywords)) {
            at++;
        }
        return at;
    }

    /** Returns the parts between the outer occurrences of a symbol. */
    List<Tokens> split(String symbol) {
        var parts = new ArrayList<Tokens>();
        for (int start = 0; start < size(); start += parts.getLast().size() + 1) {
            parts.add(slice(start, start + from(start).find(symbol)));
        }
        return parts;
    }

    /** Returns the position after a name such as {@code public.orders}; the same position if it has no name. */
    int afterName(int start) {
        int at = start;
        while (get(at).isName() && get(at + 1).is(".") && get(at + 2).isName()) {
            at += 2;
        }
        return get(at).isName() ? at + 1 : at;
    }

    /** Returns the name at a position, with its qualifiers; empty if there is none. */
    String name(int start) {
        return slice(start, afterName(start)).stream().map(SqlToken::text).collect(Collectors.joining());
    }
}
