package java.lang;

/** The hooks of the JVM's font manager, which all simulations share. */
public final class DetsimFontHooks {
    private DetsimFontHooks() {
    }

    /** Returns whether the manager has to delete a font's file. A temporary file of a simulation disappears with its disk. */
    public static boolean needsDeletion(boolean isCopy) {
        return isCopy && !DetsimMode.inWorld();
    }

    /** Returns whether a font stays out of the pool that limits the number of open files. */
    public static boolean isUnpooled(Object manager, Object font) {
        return DetsimMode.inWorld();
    }
}
