package dev.detsim.tests.statics.cases;

/** Static fields that hold objects of subclasses, which have static state of their own and lead back to the class. */
final class SubclassCases {
    private SubclassCases() {
    }

    /** The classes of the constants have a static field, for the assertion. */
    enum Checked {
        X {
            @Override
            int half(int a) {
                assert a > 0;
                return a / 2;
            }
        },
        Y {
            @Override
            int half(int a) {
                assert a > 1;
                return a / 3;
            }
        };

        static final Checked[] BY_NUMBER = new Checked[values().length];

        static {
            for (Checked c : values()) {
                BY_NUMBER[c.ordinal()] = c;
            }
            Trail.add("Checked");
        }

        abstract int half(int a);
    }

    static void constantsThatAssert() {
        Trail.add(Checked.BY_NUMBER[1] + "" + Checked.X.half(4) + Checked.Y.half(9));
        Trail.add(OrderCases.outcome(() -> Checked.X.half(0)));
    }

    enum Counting {
        ONE {
            static int calls;

            @Override
            int next() {
                return ++calls;
            }
        },
        TWO {
            static int calls = tell("TWO");

            @Override
            int next() {
                return calls += 2;
            }
        };

        static final int FIRST = ONE.next();

        abstract int next();
    }

    static void constantsThatCount() {
        Trail.add(Counting.FIRST + "," + Counting.ONE.next() + "," + Counting.TWO.next());
    }

    enum Telling {
        A {
            static final int NUMBER = tell("A");

            @Override
            int number() {
                return NUMBER;
            }
        },
        B(tell("argument")) {
            @Override
            int number() {
                return 0;
            }
        };

        static {
            tell("Telling");
        }

        Telling(int... numbers) {
        }

        abstract int number();
    }

    static int tell(String what) {
        Trail.add(what);
        return what.length();
    }

    static void constantsThatTellWhenTheyAreMade() {
        Trail.add(Telling.A.number());
    }

    abstract static class Operation {
        static final Operation PLUS = new Plus();
        static final Operation MINUS = new Minus();
        static final Operation[] ALL = {PLUS, MINUS};

        static {
            tell("Operation " + ALL[1].apply(5, 3));
        }

        abstract int apply(int a, int b);
    }

    static final class Plus extends Operation {
        static int used;

        @Override
        int apply(int a, int b) {
            used++;
            return a + b;
        }
    }

    static final class Minus extends Operation {
        static final int FIRST = PLUS.apply(1, 1);

        @Override
        int apply(int a, int b) {
            assert a >= b;
            return a - b + FIRST;
        }
    }

    static void singletonsOfSubclasses() {
        Trail.add(Operation.MINUS.apply(9, 4) + "," + Operation.PLUS.apply(1, 2) + "," + Plus.used);
    }

    sealed interface Step permits Wait, Go {
        Step FIRST = new Wait(1);
        Step LAST = new Go();
        int LENGTH = FIRST.length() + LAST.length();

        int length();
    }

    record Wait(int length) implements Step {
        static final Step NEXT = Step.LAST;
        static int made;

        Wait {
            made++;
        }
    }

    static final class Go implements Step {
        static int seen = tell("Go");

        @Override
        public int length() {
            assert seen > 0;
            return seen++;
        }
    }

    static void constantsOfASealedInterface() {
        Trail.add(new Wait(3).length() + "," + Wait.made + "," + Step.LENGTH + "," + (Wait.NEXT == Step.LAST));
    }
}
