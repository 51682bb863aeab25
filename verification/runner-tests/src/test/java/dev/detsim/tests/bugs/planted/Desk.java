package dev.detsim.tests.bugs.planted;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;

/** A service whose requests share two lines to another one. */
final class Desk {
    /** What is wrong with it. */
    enum Mistake {
        /** Nothing. */
        NONE,
        /** Another request can come between the look at the pool and the hand in it. */
        LOOKS_THEN_TAKES,
        /** A line that has failed does not come back. */
        LOSES_BROKEN_LINES,
        /** A line that has failed comes back twice. */
        RETURNS_BROKEN_LINES_TWICE,
        /** Requests take two locks in one order, and the report in the other. */
        LOCKS_BACKWARDS
    }

    private final Mistake mistake;
    private final String host;
    private final Deque<Line> free = new ArrayDeque<>();
    private final Object figures = new Object();
    private int served;
    private int fewest = 2;

    /** One request at a time. */
    private final class Line {
        private final AtomicBoolean isBusy = new AtomicBoolean();

        String ask(String question) throws IOException {
            if (isBusy.getAndSet(true)) {
                throw new IllegalStateException("two requests have the same line");
            }
            try {
                return Lines.ask(host, question);
            } finally {
                isBusy.set(false);
            }
        }
    }

    /** One that asks this machine. */
    Desk(String host, Mistake mistake) {
        this.host = host;
        this.mistake = mistake;
        free.add(new Line());
        free.add(new Line());
    }

    /** Has a question answered, or fails if the other service does. */
    void serve(String question) throws IOException, InterruptedException {
        var line = take();
        var isBroken = true;
        try {
            line.ask(question);
            isBroken = false;
        } finally {
            if (!isBroken || mistake != Mistake.LOSES_BROKEN_LINES) {
                giveBack(line);
            }
            if (isBroken && mistake == Mistake.RETURNS_BROKEN_LINES_TWICE) {
                giveBack(line);
            }
        }
        count();
    }

    private Line take() throws InterruptedException {
        if (mistake == Mistake.LOOKS_THEN_TAKES) {
            awaitFree();
        }
        synchronized (free) {
            if (mistake != Mistake.LOOKS_THEN_TAKES) {
                awaitFree();
            }
            return free.remove();
        }
    }

    private void awaitFree() throws InterruptedException {
        synchronized (free) {
            while (free.isEmpty()) {
                free.wait();
            }
        }
    }

    private void giveBack(Line line) {
        synchronized (free) {
            free.add(line);
            free.notifyAll();
        }
    }

    private void count() {
        synchronized (figures) {
            served++;
            synchronized (free) {
                fewest = Math.min(fewest, free.size());
            }
        }
    }

    /** How many requests were served, how many lines are free, and how few there have been. */
    String report() {
        synchronized (mistake == Mistake.LOCKS_BACKWARDS ? free : figures) {
            synchronized (mistake == Mistake.LOCKS_BACKWARDS ? figures : free) {
                return served + " served, " + free.size() + " free, once " + fewest;
            }
        }
    }
}
