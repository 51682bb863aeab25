package dev.detsim.tests.search;

/** Classes with short initializers that need each other. */
@SuppressWarnings("ClassInitializationDeadlock") // That is the bug to be found.
final class Initializers {
    private Initializers() {
    }

    static class Mutable {
        int uses;

        final void touch() {
            uses++;
        }
    }

    static class Shape extends Mutable {
        static final Shape EMPTY = new Circle();
    }

    static final class Circle extends Shape {
    }

    static final class Left {
        static final Mutable OWN = new Mutable();
        static final Mutable OTHER = Right.OWN;

        private Left() {
        }
    }

    static final class Right {
        static final Mutable OWN = new Mutable();
        static final Mutable OTHER = Left.OWN;

        private Right() {
        }
    }
}
