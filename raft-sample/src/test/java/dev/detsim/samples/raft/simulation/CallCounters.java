package dev.detsim.samples.raft.simulation;

import static java.lang.constant.ConstantDescs.CD_long;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodTransform;
import java.lang.constant.ClassDesc;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a copy of detsim in which each method of the hooks and of the simulator adds one to a static field. */
final class CallCounters {
    private static final String OWNER = "java.lang.DetsimMode";
    private static final String FIELD = "calls";
    private static final String SIMULATOR = ".*detsim-(core|net|fs|check)\\b.*";
    /** A counter at the start of a method changes no frame, so the old frames are kept and no class hierarchy is needed. */
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private CallCounters() {
    }

    /** Returns the number of calls so far, in a JVM that {@link #jvm} has started. */
    static long read() throws ReflectiveOperationException {
        return Class.forName(OWNER).getField(FIELD).getLong(null);
    }

    /** Returns a JVM that runs a main class on the copy, which is written to a directory. */
    static AnotherJvm jvm(Class<?> main, Path directory) throws IOException {
        Path agent = Files.copy(Path.of(AnotherJvm.detsimAgent().replaceFirst("-javaagent:", "")),
                directory.resolve("detsim-agent.jar"));
        try (var jar = FileSystems.newFileSystem(agent)) {
            copy(jar.getPath("hooks"), jar.getPath("hooks"));
        }
        Path classes = directory.resolve("classes");
        String classPath = System.getProperty("java.class.path");
        for (String entry : List.of(classPath.split(File.pathSeparator))) {
            if (entry.matches(SIMULATOR) && entry.endsWith(".jar")) {
                try (var jar = FileSystems.newFileSystem(Path.of(entry))) {
                    copy(jar.getPath("/"), classes);
                }
            } else if (entry.matches(SIMULATOR)) {
                copy(Path.of(entry), classes);
            }
        }
        return AnotherJvm.of(main).options("-javaagent:" + agent)
                .classPath(String.join(File.pathSeparator, agent.toString(), classes.toString(), classPath));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.write(copy, counted(FILES.parse(file)));
            }
        }
    }

    private static byte[] counted(ClassModel type) {
        ClassDesc owner = ClassDesc.of(OWNER);
        MethodTransform counter = (method, element) -> {
            if (element instanceof CodeModel body) {
                method.withCode(code -> {
                    code.getstatic(owner, FIELD, CD_long).lconst_1().ladd().putstatic(owner, FIELD, CD_long);
                    body.forEach(code);
                    body.findAttribute(Attributes.stackMapTable()).ifPresent(code);
                });
            } else {
                method.with(element);
            }
        };
        return FILES.transformClass(type, ClassTransform.transformingMethods(counter)
                .andThen(ClassTransform.endHandler(builder -> addField(type, builder))));
    }

    private static void addField(ClassModel type, ClassBuilder builder) {
        if (type.thisClass().asSymbol().equals(ClassDesc.of(OWNER))) {
            builder.withField(FIELD, CD_long, ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC);
        }
    }
}
