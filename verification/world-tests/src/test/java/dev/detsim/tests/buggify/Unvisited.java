package dev.detsim.tests.buggify;

import dev.detsim.api.Detsim;

/** Code that is loaded, and that simulations come to late. */
final class Unvisited {
    private Unvisited() {
    }

    static void isLate(String why) {
        Detsim.reachable("the code that nobody visits");
        Detsim.sometimes(why.equals("made at run time"), why);
    }

    static boolean asks() {
        return Detsim.buggify();
    }
}
