package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.FileNames;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from their types which handlers and calls can have to do with an injected error. */
final class InjectedExceptions {
    /** The exceptions with which the JDK reports the injected errors, apart from their supertypes. */
    private static final List<Class<?>> THROWN = List.of(FileNotFoundException.class, FileSystemException.class,
            SyncFailedException.class, ConnectException.class, NoRouteToHostException.class, BindException.class);
    /** The JDK's streams in memory. Their methods declare an {@link IOException}, but make no system call. */
    private static final Pattern IN_MEMORY =
            Pattern.compile("java/io/(ByteArray(In|Out)putStream|(String|CharArray)(Reader|Writer))");

    private final ClassLoader loader;
    private final Map<String, Optional<Class<?>>> types = new HashMap<>();

    InjectedExceptions(ClassLoader loader) {
        this.loader = loader;
    }

    /** Returns whether a type is that of I/O errors, and an injected error can be one of it. */
    boolean canBeCaughtAs(String internalName) {
        return load(internalName).filter(type -> type == UncheckedIOException.class
                || (IOException.class.isAssignableFrom(type) && includesInjected(type))).isPresent();
    }

    private static boolean includesInjected(Class<?> type) {
        return THROWN.stream().anyMatch(type::isAssignableFrom);
    }

    /** Returns whether a call in Java code can throw an injected error as a checked exception; true if its method is unknown. */
    boolean canComeFrom(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        if (IN_MEMORY.matcher(owner).matches() && !call.name().stringValue().matches("writeTo|transferTo")) {
            return false;
        }
        try {
            return load(owner).stream().flatMap(FileNames::lineage)
                    .flatMap(type -> Stream.<Executable>concat(Stream.of(type.getDeclaredMethods()),
                            Stream.of(type.getDeclaredConstructors())))
                    .filter(method -> isCalledBy(method, call)).findFirst()
                    .map(method -> Stream.of(method.getExceptionTypes()).anyMatch(InjectedExceptions::includesInjected))
                    .orElse(true);
        } catch (LinkageError optionalDependency) {
            return true;
        }
    }

    private static boolean isCalledBy(Executable target, InvokeInstruction call) {
        return call.name().equalsString(target instanceof Method ? target.getName() : "<init>")
                && call.type().equalsString(MethodType
                        .methodType(target instanceof Method method ? method.getReturnType() : void.class,
                                target.getParameterTypes())
                        .descriptorString());
    }

    private Optional<Class<?>> load(String internalName) {
        return types.computeIfAbsent(internalName, _ -> {
            try {
                return Optional.of(Class.forName(internalName.replace('/', '.'), false, loader));
            } catch (ClassNotFoundException | LinkageError optionalDependency) {
                return Optional.empty();
            }
        });
    }
}
