package java.lang;

/**
 * Marks a class that implements a method of an application interface by inheriting it from a JDK class. A call through that interface
 * then runs no application code, so the caller needs the scheduling point. The agent adds this interface, and reflection hides it.
 */
public interface DetsimInheritedCalls {
}
