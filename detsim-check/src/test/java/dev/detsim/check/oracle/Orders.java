package dev.detsim.check.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Exhaustive searches over the orders and subsets of operations. */
final class Orders {

    private Orders() {
    }

    /**
     * Returns whether some order has all successful operations, any unknown ones and no failed one.
     *
     * @param mustPrecede the pairs whose order is given
     * @param step returns the states that can follow an operation; none if its result is impossible
     */
    static <S, I, O> boolean exists(List<Op<I, O>> left, BiPredicate<Op<I, O>, Op<I, O>> mustPrecede, S state,
            BiFunction<S, Op<I, O>, List<S>> step) {
        for (int i = 0; i < left.size(); i++) {
            var others = new ArrayList<>(left);
            var next = others.remove(i);
            if (!next.isFailed() && others.stream().noneMatch(other -> mustPrecede.test(other, next))
                    && step.apply(state, next).stream().anyMatch(after -> exists(others, mustPrecede, after, step))) {
                return true;
            }
        }
        return left.stream().noneMatch(Op::isOk);
    }

    static <S> List<S> onlyIf(boolean isPossible, S state) {
        return isPossible ? List.of(state) : List.of();
    }

    static <T> Stream<List<T>> subsets(List<T> all) {
        return IntStream.range(0, 1 << all.size()).mapToObj(
                bits -> IntStream.range(0, all.size()).filter(i -> ((bits >> i) & 1) == 1).mapToObj(all::get).toList());
    }

    static <T> boolean anyPermutation(List<T> all, Predicate<List<T>> test) {
        return all.isEmpty() ? test.test(all) : all.stream().anyMatch(last -> anyPermutation(
                all.stream().filter(other -> !other.equals(last)).toList(), rest -> test.test(plus(rest, last))));
    }

    static <T> List<T> plus(List<T> list, T last) {
        var longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }

    static boolean isDistinct(List<?> list) {
        return Set.copyOf(list).size() == list.size();
    }
}
