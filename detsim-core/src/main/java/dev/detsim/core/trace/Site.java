package dev.detsim.core.trace;

import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scheduling point in the code, named without line numbers so that the name survives most edits. A point inside the JDK has only an
 * operation, such as {@code unlock}.
 *
 * @param operation what the thread is about to do, such as {@code read seats} or {@code call AtomicInteger.get}
 * @param index     which of the method's instructions with this operation it is, from 1; 0 if there is no method
 * @param method    the method, such as {@code com.example.Desk.take(int)}; empty inside the JDK
 */
public record Site(String operation, int index, String method) {
    /** Stands for the previous instruction of a thread that has just begun, or has entered a new episode. */
    public static final Site NOTHING = new Site("nothing");
    /** The middle of a JDK method that changes an object without synchronization. */
    public static final Site COLLECTION = new Site("collection");
    /** The end of a task or thread, before other threads can see it. */
    public static final Site COMPLETION = new Site("completion");
    private static final String UNNAMED = "unnamed ";
    private static final Pattern IN_METHOD = Pattern.compile("(.+) #(\\d+) in (\\S+)");
    private static final Pattern NOT_IN_NAME = Pattern.compile("(\\$\\d+)+(?=[$.])|\\(.*");

    /** Creates a site without a method. */
    public Site(String operation) {
        this(operation, 0, "");
    }

    /** Returns the site whose {@link #toString} is this text. */
    public static Site parse(String text) {
        Matcher m = IN_METHOD.matcher(text);
        return m.matches() ? new Site(m.group(1), Integer.parseInt(m.group(2)), m.group(3)) : new Site(text);
    }

    /** Returns the site of all points of one kind inside the JDK. */
    public static Site of(Point kind) {
        return new Site(kind.name().toLowerCase(Locale.ROOT));
    }

    /** Returns a site with this id, for an instruction whose name the agent does not know. */
    public static Site unnamed(int id) {
        return new Site(UNNAMED + HexFormat.of().toHexDigits(id));
    }

    /** Returns the number that rewritten code passes to the hooks, without its lowest bit. The agent's {@code ClassSites} uses the same formula. */
    public int id() {
        return operation.startsWith(UNNAMED) ? HexFormat.fromHexDigits(operation.substring(UNNAMED.length()))
                : toString().hashCode() << 1;
    }

    /** Returns the method without its parameters and without the numbers of anonymous classes, as the places of faults spell it. */
    public String methodName() {
        return NOT_IN_NAME.matcher(method).replaceAll("");
    }

    /** Returns the name of the method's class; empty inside the JDK. */
    public String className() {
        return method.substring(0, Math.max(0, method.lastIndexOf('.', method.indexOf('('))));
    }

    /** Returns its form in plans. */
    @Override
    public String toString() {
        return method.isEmpty() ? operation : operation + " #" + index + " in " + method;
    }
}
