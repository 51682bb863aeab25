package dev.detsim.runner.search.exhaustive;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the handlers in the class files of the main code that an injected I/O error could reach. */
final class IoHandlers {
    private final InjectedExceptions injected;

    IoHandlers(ClassLoader loader) {
        injected = new InjectedExceptions(loader);
    }

    /** Returns the first line of each {@code catch} of an {@link IOException} in a directory or jar, which is given as the path of its URL. */
    List<StackTraceElement> in(String output) {
        Path path = Path.of(URI.create("file:" + output.replace(" ", "%20")));
        try (var jar = Files.isDirectory(path) ? null : FileSystems.newFileSystem(path);
                var files = Files.walk(jar == null ? path : jar.getPath("/"))) {
            var found = new ArrayList<StackTraceElement>();
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).sorted().toList()) {
                ClassModel type = ClassFile.of().parse(Files.readAllBytes(file));
                type.methods().forEach(method -> method.code().ifPresent(code -> add(type, method, code, found)));
            }
            return found.stream().distinct().toList();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException("cannot list the handlers in [" + path + "]: expected readable class files",
                    e);
        }
    }

    private void add(ClassModel type, MethodModel method, CodeModel code, List<StackTraceElement> found) {
        String source =
                type.findAttribute(Attributes.sourceFile()).map(file -> file.sourceFile().stringValue()).orElse(null);
        boolean isJava = source != null && source.endsWith(".java");
        var starts = code.exceptionHandlers().stream()
                .filter(entry -> entry.catchType().map(ClassEntry::asInternalName).filter(injected::canBeCaughtAs)
                        .filter(caught -> !isJava || caught.equals("java/io/UncheckedIOException")
                                || callsIn(entry, code).anyMatch(injected::canComeFrom))
                        .isPresent())
                .map(ExceptionCatch::handler).collect(Collectors.toSet());
        int line = -1;
        boolean isAtStart = false;
        for (var element : starts.isEmpty() ? List.<CodeElement>of() : code.elementList()) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof LabelTarget target) {
                isAtStart |= starts.contains(target.label());
            } else if (element instanceof Instruction && isAtStart) {
                isAtStart = false;
                found.add(new StackTraceElement(type.thisClass().asInternalName().replace('/', '.'),
                        method.methodName().stringValue(), source, line));
            }
        }
    }

    /** Returns the calls in a {@code try} block. Only in Java do they have to declare what they throw. */
    private static Stream<InvokeInstruction> callsIn(ExceptionCatch entry, CodeModel code) {
        return code.elementStream().dropWhile(element -> !isAt(element, entry.tryStart()))
                .takeWhile(element -> !isAt(element, entry.tryEnd())).filter(InvokeInstruction.class::isInstance)
                .map(InvokeInstruction.class::cast);
    }

    private static boolean isAt(CodeElement element, Label label) {
        return element instanceof LabelTarget target && target.label().equals(label);
    }
}
