package dev.detsim.programs;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * A program whose library keeps numbers on disk, first in, first out, and promises not to lose them. As a {@link Program} it runs on
 * a machine that never loses its power.
 */
public interface Store extends Program {
    /** How many changes a run makes. */
    int CHANGES = 100;

    /** Opens the numbers in this directory, whatever has happened there, or begins them. */
    Numbers open(Path directory) throws Exception;

    @Override
    default String run(long seed) throws Exception {
        try (Disk disk = Disk.empty()) {
            try (Numbers numbers = open(disk.path())) {
                for (int i = 0; i < CHANGES; i++) {
                    change(numbers, i);
                }
            }
            try (Numbers numbers = open(disk.path())) {
                return numbers.all().toString();
            }
        }
    }

    /** Makes the change of this number: in turn two numbers come and one goes, later one comes and two go. */
    static void change(Numbers numbers, int change) throws Exception {
        if (adds(change)) {
            numbers.add(change);
        } else {
            numbers.removeFirst();
        }
    }

    /** The numbers that are there after so many changes. */
    static List<Long> after(int changes) {
        Queue<Long> numbers = new ArrayDeque<>();
        for (int i = 0; i < changes; i++) {
            if (adds(i)) {
                numbers.add((long) i);
            } else {
                numbers.remove();
            }
        }
        return new ArrayList<>(numbers);
    }

    private static boolean adds(int change) {
        return change % 3 != 2 && (change < CHANGES / 2 || change % 3 == 0);
    }

    /** What is kept. Each change is on disk when its method returns, and a loss of power before that leaves all of it or nothing. */
    interface Numbers extends Closeable {
        void add(long number) throws Exception;

        void removeFirst() throws Exception;

        List<Long> all() throws Exception;
    }
}
