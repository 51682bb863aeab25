package dev.detsim.runner.search;

import dev.detsim.runner.common.ClassFiles;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The call graph within a test class, its supertypes, and the classes around it and in it. Not thread-safe. */
final class TestCalls {
    private static final String CONSTRUCTOR = "<init>";
    private static final String INITIALIZER = "<clinit>";

    private final ClassFiles files;
    /** The test's top-level class, and all classes in it. */
    private final Set<String> own;

    /** A method, and the class that declares it. */
    record Member(ClassModel type, MethodModel model) {
        String name() {
            return model.methodName().stringValue();
        }

        List<CodeElement> code() {
            return model.code().map(CodeModel::elementList).orElse(List.of());
        }

        StackTraceElement at(int line) {
            return new StackTraceElement(ClassFiles.name(type), name(), type.findAttribute(Attributes.sourceFile())
                    .map(file -> file.sourceFile().stringValue()).orElse(null), line);
        }
    }

    TestCalls(Class<?> test) {
        files = new ClassFiles(test.getClassLoader());
        String host = test.getNestHost().getName();
        own = closure(Stream.of(host), name -> files.find(name).stream()
                .flatMap(type -> type.findAttribute(Attributes.innerClasses()).stream())
                .flatMap(table -> table.classes().stream()).map(inner -> nameOf(inner.innerClass().asSymbol()))
                .filter(inner -> inner.startsWith(host + "$")));
    }

    Stream<Member> ownMethods() {
        return own.stream().flatMap(this::declared);
    }

    /** Returns the names of the tests. An inherited method is a test of each class that can have instances. */
    Set<String> tests() {
        var tests = new TreeSet<String>();
        own.stream().filter(name -> files.find(name).filter(type -> !type.flags().has(AccessFlag.ABSTRACT)).isPresent())
                .forEach(name -> inherited(name).filter(this::isTest)
                        .forEach(method -> tests.add(name + "." + method.name())));
        return tests;
    }

    /** Returns the methods with the name of a test, without those that are overridden. */
    Stream<Member> methodsOf(String test) {
        return inherited(classOf(test)).filter(method -> test.equals(classOf(test) + "." + method.name()))
                .flatMap(method -> resolve(classOf(test), method.name(), method.model().methodType().stringValue())
                        .stream());
    }

    /** Returns the methods that a test, its setup or its teardown may run. */
    Set<Member> reachableFrom(String test) {
        String type = classOf(test);
        var fixtures = own.stream().filter(outer -> (type + "$").startsWith(outer + "$")).flatMap(this::inherited)
                .filter(method -> method.name().equals(CONSTRUCTOR) || method.name().equals(INITIALIZER)
                        || annotations(method.model()).anyMatch(name -> name.matches(".*\\.(Before|After)\\w*")));
        return closure(Stream.concat(methodsOf(test), fixtures),
                method -> method.code().stream().flatMap(element -> targets(element, type)));
    }

    private Stream<Member> targets(CodeElement element, String testClass) {
        return switch (element) {
            case InvokeInstruction call -> called(nameOf(call.owner().asSymbol()), call.name().stringValue(),
                    call.type().stringValue(), Optional.of(testClass).filter(
                            _ -> call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE));
            case InvokeDynamicInstruction lambda -> lambda.bootstrapArgs().stream()
                    .filter(DirectMethodHandleDesc.class::isInstance).map(DirectMethodHandleDesc.class::cast)
                    .flatMap(handle -> called(nameOf(handle.owner()), handle.methodName(), handle.lookupDescriptor(),
                            Optional.of(testClass)));
            case FieldInstruction field -> callbacks(nameOf(field.owner().asSymbol()), testClass);
            case ConstantInstruction constant when constant.constantValue() instanceof ClassDesc type ->
                callbacks(nameOf(type), testClass);
            default -> Stream.empty();
        };
    }

    /** Returns the targets of a call. {@code receiver} is the test class if the call is virtual. */
    private Stream<Member> called(String owner, String name, String descriptor, Optional<String> receiver) {
        if (name.equals(CONSTRUCTOR)) {
            return callbacks(owner, "");
        }
        var inheritor = receiver.filter(type -> supertypes(type).contains(owner));
        if (inheritor.isEmpty() && !own.contains(owner)) {
            return Stream.empty();
        }
        return resolve(owner, name, descriptor).filter(method -> method.model().flags().has(AccessFlag.PRIVATE))
                .or(() -> resolve(inheritor.orElse(owner), name, descriptor)).stream();
    }

    /** Returns the methods that any code may call once a test has used a class, such as {@code run} or {@code main}. */
    private Stream<Member> callbacks(String type, String testClass) {
        boolean isFixture = !own.contains(type) || !type.contains("$") || type.equals(testClass)
                || inherited(type).anyMatch(this::isTest);
        return isFixture ? Stream.empty()
                : inherited(type).filter(method -> !method.model().flags().has(AccessFlag.STATIC)
                        || method.name().equals("main") || method.name().equals(INITIALIZER));
    }

    private Optional<Member> resolve(String type, String name, String descriptor) {
        return inherited(type).filter(method -> method.name().equals(name) && method.model().code().isPresent()
                && method.model().methodType().equalsString(descriptor)).findFirst();
    }

    private boolean isTest(Member method) {
        return closure(annotations(method.model()), name -> files.find(name).stream().flatMap(TestCalls::annotations))
                .stream().anyMatch(name -> name.endsWith(".Test") || name.endsWith(".Testable"));
    }

    private static Stream<String> annotations(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(table -> table.annotations().stream()).map(annotation -> nameOf(annotation.classSymbol()));
    }

    private Stream<Member> inherited(String type) {
        return supertypes(type).stream().flatMap(this::declared);
    }

    private Stream<Member> declared(String name) {
        return files.find(name).stream()
                .flatMap(type -> type.methods().stream().map(method -> new Member(type, method)));
    }

    /** Returns a class, followed by its supertypes. */
    private Set<String> supertypes(String name) {
        return closure(Stream.of(name), each -> files.find(each).stream()
                .flatMap(type -> Stream.concat(type.superclass().stream(), type.interfaces().stream()))
                .map(parent -> nameOf(parent.asSymbol())));
    }

    private static <T> Set<T> closure(Stream<T> start, Function<T, Stream<T>> next) {
        var reached = new LinkedHashSet<T>();
        for (var open = new ArrayDeque<>(start.toList()); !open.isEmpty();) {
            T each = open.remove();
            if (reached.add(each)) {
                next.apply(each).forEach(open::add);
            }
        }
        return reached;
    }

    private static String classOf(String test) {
        return test.substring(0, Math.max(0, test.lastIndexOf('.')));
    }

    private static String nameOf(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isClassOrInterface() ? descriptor.substring(1, descriptor.length() - 1).replace('/', '.')
                : descriptor;
    }
}
