package dev.detsim.tests.debug;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.StepRequest;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A debugger as those of IDEs, on a JVM of its own. What it does next is said at a stop; it then goes on to the next one. */
final class Debugger {
    private final VirtualMachine vm;
    private final CompletableFuture<ProcessResult> jvm;
    private @Nullable EventSet stopped;

    private Debugger(VirtualMachine vm, CompletableFuture<ProcessResult> jvm) {
        this.vm = vm;
        this.jvm = jvm;
    }

    /** Starts a main class; {@code suspend} is y if it is to wait for the debugger. */
    static Debugger start(String suspend, List<String> options, Class<?> main, List<String> arguments)
            throws Exception {
        ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(c -> c.transport().name().equals("dt_socket")).findFirst().orElseThrow();
        Map<String, Connector.Argument> listening = connector.defaultArguments();
        listening.get("localAddress").setValue("127.0.0.1");
        List<String> all = new ArrayList<>(options);
        all.add("-agentlib:jdwp=transport=dt_socket,server=n,includevirtualthreads=y,suspend=" + suspend + ",address="
                + connector.startListening(listening));
        CompletableFuture<ProcessResult> jvm = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                jvm.complete(AnotherJvm.run(all, main, arguments));
            } catch (Exception e) {
                jvm.completeExceptionally(e);
            }
        });
        return new Debugger(connector.accept(listening), jvm);
    }

    /** Goes on until the class is there. */
    ReferenceType await(Class<?> type) throws InterruptedException {
        ClassPrepareRequest request = vm.eventRequestManager().createClassPrepareRequest();
        request.addClassFilter(type.getName());
        request.enable();
        List<ReferenceType> loaded = vm.classesByName(type.getName());
        ReferenceType found = loaded.isEmpty() ? ((ClassPrepareEvent) next()).referenceType() : loaded.getFirst();
        request.disable();
        return found;
    }

    /** Stops at the first line of a method; the whole JVM or the thread only. */
    BreakpointRequest breakAt(ReferenceType type, String method, int policy) {
        BreakpointRequest request = vm.eventRequestManager()
                .createBreakpointRequest(type.methodsByName(method).getFirst().location());
        request.setSuspendPolicy(policy);
        request.enable();
        return request;
    }

    /** Goes on to the next stop. */
    Stop resume() throws InterruptedException {
        return new Stop((LocatableEvent) next());
    }

    /** A step of a thread, to its end. */
    Stop step(ThreadReference thread, int depth) throws InterruptedException {
        StepRequest request = vm.eventRequestManager().createStepRequest(thread, StepRequest.STEP_LINE, depth);
        request.addCountFilter(1);
        request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
        request.enable();
        Stop stop = resume();
        vm.eventRequestManager().deleteEventRequest(request);
        return stop;
    }

    /** Leaves a thread where it stopped: others go on, and it only when it is told to. */
    void leave() {
        stopped = null;
    }

    private Event next() throws InterruptedException {
        while (true) {
            if (stopped != null) {
                stopped.resume();
            }
            stopped = vm.eventQueue().remove();
            for (Event e : stopped) {
                if (e instanceof LocatableEvent || e instanceof ClassPrepareEvent) {
                    return e;
                }
            }
        }
    }

    /** The names of all threads. */
    List<String> threads() {
        return vm.allThreads().stream().map(ThreadReference::name).toList();
    }

    /** Goes on to the end of the JVM; returns how often it stopped on the way, and how it ended. */
    End finish() throws Exception {
        int stops = 0;
        try {
            while (true) {
                next();
                stops++;
            }
        } catch (VMDisconnectedException e) {
            return new End(stops, jvm.get());
        }
    }

    /**
     * The end of the JVM.
     *
     * @param stops how often it stopped before
     * @param jvm   how it ended
     */
    record End(int stops, ProcessResult jvm) {
    }
}
