#!/usr/bin/env bash
# Two threads that only read a range of a TreeSet can get a wrong size.
#
# Version: JDK 17 and 25.0.3.
# Behaviour: TreeMap's Javadoc asks for synchronization only if a thread modifies the map. But size() of a view such as tailSet or subMap
#   counts the elements in a field of the view, so that a second reader takes the unfinished count for the result.
# Who meets it: programs that share a range view between threads, even behind an unmodifiable wrapper or a read lock.
# Output seen:
#   the view has 200000 elements, but size() returned 18595
#
# Exits with 0 while that is so. Needs bash, a JDK 17 or later, and two cores.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

cat > "$dir/Sizes.java" <<'JAVA'
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;

class Sizes {
    public static void main(String[] args) throws Exception {
        var all = new TreeSet<Integer>();
        for (int i = 0; i < 200_000; i++) {
            all.add(i);
        }
        for (int round = 0; round < 2_000; round++) {
            var view = all.tailSet(0);
            var start = new CyclicBarrier(2);
            Callable<Integer> size = () -> {
                start.await();
                return view.size();
            };
            var other = new FutureTask<>(size);
            new Thread(other).start();
            for (int seen : new int[] {size.call(), other.get()}) {
                if (seen != all.size()) {
                    System.out.printf("the view has %d elements, but size() returned %d%n", all.size(), seen);
                    return;
                }
            }
        }
        System.exit(1);
    }
}
JAVA

java "$dir/Sizes.java" || { echo "CHANGED: two readers of a view always got the right size." >&2; exit 1; }
echo "As described: a reader got a wrong size."
