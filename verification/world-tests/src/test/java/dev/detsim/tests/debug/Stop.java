package dev.detsim.tests.debug;

import com.sun.jdi.ObjectReference;
import com.sun.jdi.StackFrame;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.event.LocatableEvent;
import java.util.List;

/** A thread that a debugger has stopped. */
record Stop(LocatableEvent event) {
    ThreadReference thread() {
        return event.thread();
    }

    /** The methods on its stack that belong to the debuggee, the innermost first. */
    List<String> frames() throws Exception {
        return thread().frames().stream().map(StackFrame::location)
                .filter(l -> l.declaringType().name().equals(Debuggee.class.getName())).map(l -> l.method().name())
                .toList();
    }

    /** How many lines it is below the first of its method. */
    int line() {
        return event.location().lineNumber() - event.location().method().location().lineNumber();
    }

    /** The value of a variable. */
    String variable(String name) throws Exception {
        StackFrame frame = thread().frame(0);
        return frame.getValue(frame.visibleVariableByName(name)).toString();
    }

    /** Sets a field of the current object. */
    void set(String field, boolean value) throws Exception {
        ObjectReference self = thread().frame(0).thisObject();
        self.setValue(self.referenceType().fieldByName(field), self.virtualMachine().mirrorOf(value));
    }

    /** What a method of the current object returns, while all other threads stand still. */
    String call(String method) throws Exception {
        ObjectReference self = thread().frame(0).thisObject();
        return self.invokeMethod(thread(), self.referenceType().methodsByName(method).getFirst(), List.of(),
                ObjectReference.INVOKE_SINGLE_THREADED).toString();
    }
}
