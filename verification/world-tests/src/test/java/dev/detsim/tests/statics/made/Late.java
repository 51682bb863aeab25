package dev.detsim.tests.statics.made;

import java.io.Serializable;
import java.util.Random;

/** Its initialiser asks for static state of another class, and for chance. */
public class Late implements Serializable {
    private static final long serialVersionUID = 1;
    /** That of the process whose initialiser this is. */
    public static final Object MARK = Register.of("late");
    /** Drawn by it. */
    public static final long DRAWN = new Random().nextLong();

    static {
        Register.begun++;
    }

    /** A static method. */
    public static int number() {
        return 1;
    }
}
