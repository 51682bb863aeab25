package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** The reader of a stack waits for the first element only, and pops as often as the writer pushes. */
final class Stack implements Program {
    private static final int SIZE = 10;
    private final int[] elements = new int[SIZE];
    private int top;
    private boolean used;

    @Override
    public void run() throws Exception {
        Crew.run(this::push, this::pop);
    }

    private void push() {
        for (int i = 0; i < SIZE; i++) {
            synchronized (this) {
                elements[top++] = i;
                used = true;
            }
        }
    }

    private void pop() {
        for (int i = 0; i < SIZE; i++) {
            synchronized (this) {
                if (used) {
                    Crew.check(top > 0, "the stack is empty");
                    elements[--top] = 0;
                }
            }
        }
    }
}
