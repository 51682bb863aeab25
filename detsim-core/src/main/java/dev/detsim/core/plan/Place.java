package dev.detsim.core.plan;

/**
 * A moment in the course of a program, named by its code, so that it outlives changes elsewhere: just before a method has an effect on
 * network or disk. Names have no numbers of lines or lambdas.
 *
 * @param effect what it does, such as {@code rename}, or by which method of the JDK, such as {@code Socket.connect}
 * @param method what does it, such as {@code com.example.Store.save}
 * @param number which of these effects of the struck nodes it is, from 1 on
 */
public record Place(String effect, String method, int number) {
    /** Spells each name as one word, so that the line in a plan can be read back. */
    public Place {
        effect = PlanReader.word(effect);
        method = PlanReader.word(method);
    }

    /** The same place, some times later or earlier. */
    public Place at(int other) {
        return new Place(effect, method, other);
    }

    /** Its form in plans. */
    @Override
    public String toString() {
        return "before " + effect + " " + number + " in " + method;
    }
}
