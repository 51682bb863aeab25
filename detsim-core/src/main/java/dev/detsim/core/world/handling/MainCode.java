package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.core.build.PerBuild;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.OwnCode;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.injection.CallStacks;
import dev.detsim.core.world.injection.FrameRoles;
import dev.detsim.core.world.injection.FrameRoles.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the main code on stacks, and decodes each distinct stack once. Use it in real mode. */
final class MainCode {
    /** The end of the name of a subclass in which Spring or Quarkus runs a method's interceptors, such as that of its transaction. */
    private static final Pattern INTERCEPTED =
            Pattern.compile("(\\$\\$(SpringCGLIB|EnhancerBySpringCGLIB).*|_Subclass)$");
    private static final List<String> REACTIVE = List.of("reactor.core.", "io.smallrye.mutiny.", "io.reactivex.");
    /** Each frame as its source has it; empty if it is hidden. All cases of a search have the same frames. It is never iterated. */
    private static final Map<StackTraceElement, Optional<StackTraceElement>> SHOWN = PerBuild.map();
    private static final Map<StackTraceElement, Boolean> INTERRUPTIBLE = PerBuild.map();

    private final Threads threads;
    private final MainNames names;
    private final FrameRoles project = new FrameRoles();
    private final Map<String, Role> roles = new HashMap<>(); // never iterated
    private final Map<String, Class<?>> classes = new HashMap<>(); // never iterated
    private final Map<Long, OwnStack> stacks = new HashMap<>(); // never iterated
    private final Map<Long, Optional<OwnStack>> callbacks = new HashMap<>(); // never iterated
    private final Map<StackTraceElement, Handler> handlers = new HashMap<>(); // never iterated
    private final Map<StackTraceElement, MethodCode> methods = new HashMap<>(); // never iterated
    private final Map<StackTraceElement, Optional<StackTraceElement>> intercepted = new HashMap<>(); // never iterated

    MainCode(Threads threads, MainNames names) {
        this.threads = threads;
        this.names = names;
    }

    /** Notes the class of the test, which a build may compile together with the main code. */
    void addTest(Class<?> type) {
        project.addTest(type);
    }

    /** Returns the stack of the running thread. */
    OwnStack here() {
        return of(new Throwable());
    }

    /** Returns the stack with which an exception was created. */
    OwnStack of(Throwable thrown) {
        return stacks.computeIfAbsent(DetsimBacktraces.hash(thrown), _ -> of(DetsimBacktraces.originalFrames(thrown)));
    }

    /** Returns the stack of a thread that does not run. */
    OwnStack of(SimThread thread) {
        return of(thread.linked ? Snapshot.frames(thread.vehicle()) : new StackTraceElement[0]);
    }

    private OwnStack of(StackTraceElement[] stack) {
        var main = new ArrayList<StackTraceElement>();
        var own = new ArrayList<StackTraceElement>();
        var hashed = new LinkedHashSet<StackTraceElement>();
        boolean isExempt = false;
        boolean isDriver = false;
        boolean isIntercepted = false;
        boolean isReactive = false;
        StackTraceElement jdkFrame = null;
        var frames = Stream.of(stack).flatMap(frame -> SHOWN.computeIfAbsent(frame, MainCode::shown).stream()).toList();
        for (var shown : frames) {
            var target = own.isEmpty() ? interceptedBy(shown) : Optional.<StackTraceElement>empty();
            var frame = target.orElse(shown);
            isIntercepted |= target.isPresent();
            Role role = roles.computeIfAbsent(frame.getClassName(), this::roleOf);
            boolean isInnermost = main.size() == own.size();
            isExempt |= frame.getMethodName().equals("<clinit>") || (role == Role.EXEMPT && own.isEmpty());
            isDriver |= role == Role.FRAMEWORK;
            isReactive |= own.isEmpty() && REACTIVE.stream().anyMatch(frame.getClassName()::startsWith);

            if (role == Role.HIDDEN && hashed.isEmpty() && own.isEmpty()) {
                jdkFrame = frame;
            } else if (isInnermost && (role == Role.MAIN || role == Role.LIBRARY)) {
                hashed.add(frame);
            }
            if (isInnermost && role == Role.MAIN) {
                main.add(frame);
            }
            if (role == Role.MAIN || role == Role.TEST) {
                own.add(frame);
            }
        }
        return new OwnStack(CallStacks.hash(List.copyOf(hashed)), List.copyOf(main), List.copyOf(own),
                !main.isEmpty() && !isIntercepted && hashed.getFirst().equals(main.getFirst()), isExempt,
                isDriver, isReactive,
                jdkFrame != null && INTERRUPTIBLE.computeIfAbsent(jdkFrame, MainCode::isInterruptible),
                jdkFrame == null ? "" : Location.brief(jdkFrame).replaceFirst("\\(.*", ""), entryOf(frames));
    }

    private static boolean isInterruptible(StackTraceElement frame) {
        return Stream.ofNullable(Class.forName(Object.class.getModule(), frame.getClassName()))
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .anyMatch(method -> method.getName().equals(frame.getMethodName())
                        && List.of(method.getExceptionTypes()).contains(InterruptedException.class));
    }

    /** Returns the stack of the main code that has called the running method of a test; empty if other code has called it. */
    Optional<OwnStack> belowCallback() {
        var here = new Throwable();
        return callbacks.computeIfAbsent(DetsimBacktraces.hash(here), _ -> {
            var frames = Stream.of(DetsimBacktraces.originalFrames(here)).filter(Location::isShown).toList();
            var callback = frames.getFirst();
            // A bridge method has the name of the method that it calls.
            return Optional.of(of(frames.stream().dropWhile(frame -> OwnStack.isSameMethod(frame, callback))
                    .toArray(StackTraceElement[]::new)))
                    .filter(stack -> isTest(callback.getClassName()) && stack.isOfMain())
                    .map(stack -> stack.calling(Location.method(callback)));
        });
    }

    /** Returns whether a class that has been loaded belongs to the tests. */
    boolean isTest(String className) {
        return roles.computeIfAbsent(className, this::roleOf) == Role.TEST;
    }

    /** Returns whether a class belongs to the main code. */
    boolean isMain(String className) {
        return roles.computeIfAbsent(className, this::roleOf) == Role.MAIN;
    }

    /** Returns the outermost of some frames that is in a loop, or else the outermost. It only names the place of a finding. */
    StackTraceElement loopIn(List<StackTraceElement> frames) {
        return innermostLoopIn(frames.reversed());
    }

    /** Does the same for the innermost. */
    StackTraceElement innermostLoopIn(List<StackTraceElement> frames) {
        return frames.stream().filter(frame -> codeAt(frame).isInLoop()).findFirst().orElse(frames.getFirst());
    }

    private static Optional<StackTraceElement> shown(StackTraceElement frame) {
        return Optional.of(frame).filter(own -> Location.isShown(own) && !own.getMethodName().startsWith("access$"))
                .map(Location::original);
    }

    /** An interceptor counts as its method, because it also runs the callbacks after a commit. */
    private String entryOf(List<StackTraceElement> frames) {
        String entry = "";
        for (var shown : frames) {
            var frame = interceptedBy(shown).orElse(shown);
            Role role = roles.computeIfAbsent(frame.getClassName(), this::roleOf);
            if (role == Role.MAIN) {
                entry = Location.method(frame);
            } else if (role == Role.TEST && !entry.isEmpty()) {
                entry += " < " + frame.getMethodName() + ":" + frame.getLineNumber();
            }
        }
        return entry;
    }

    /** Returns the first line of the main code's method around which a generated frame runs interceptors. */
    private Optional<StackTraceElement> interceptedBy(StackTraceElement frame) {
        return intercepted.computeIfAbsent(frame, _ -> {
            String name = INTERCEPTED.matcher(frame.getClassName()).replaceFirst("");
            return name.equals(frame.getClassName()) || roles.computeIfAbsent(name, this::roleOf) != Role.MAIN
                    ? Optional.empty() : MethodCode.firstLine(classFile(name), name, frame.getMethodName());
        });
    }

    private byte @Nullable [] classFile(String name) {
        return ClassFileReader.tryRead(requireNonNull(classes.get(name)).getClassLoader(), name);
    }

    private Role roleOf(String name) {
        return project.of(name, _ -> classes.computeIfAbsent(name, this::loaded), names);
    }

    /** The running thread may have another context class loader than the one whose stack is decoded. */
    private @Nullable Class<?> loaded(String name) {
        return Stream.concat(Stream.ofNullable(threads.running()), threads.list().stream())
                .map(thread -> thread.visible().getContextClassLoader()).distinct()
                .map(loader -> OwnCode.find(name, loader)).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Returns the directory or jar of a frame of the main code. */
    String outputOf(StackTraceElement frame) {
        return FrameRoles.outputOf(requireNonNull(classes.get(frame.getClassName())));
    }

    /** Returns whether the method of a frame returns a future or a reactive type, through which its caller can get a later error. */
    boolean returnsFuture(StackTraceElement frame) {
        String type = codeAt(frame).returnType;
        return type.matches(".*(Future|Stage|Publisher|Deferred\\w*)") || REACTIVE.stream().anyMatch(type::startsWith);
    }

    /** Returns whether a {@code catch} block around a frame of the main code does nothing but log. */
    boolean ignoresErrorsAt(StackTraceElement frame) {
        return codeAt(frame).linesOfCatches()
                .mapToObj(line -> new StackTraceElement(frame.getClassName(), frame.getMethodName(),
                        frame.getFileName(), line))
                .anyMatch(handler -> !handlerAt(handler).reacts());
    }

    /** Returns the handler that begins at a frame of the main code. */
    Handler handlerAt(StackTraceElement frame) {
        return handlers.computeIfAbsent(frame, _ -> new Handler(frame, codeAt(frame)));
    }

    /** Returns the code around a frame of the main code. */
    private MethodCode codeAt(StackTraceElement frame) {
        return methods.computeIfAbsent(frame, _ -> MethodCode.at(classFile(frame.getClassName()), frame));
    }
}
