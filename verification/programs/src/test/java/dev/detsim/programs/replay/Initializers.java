package dev.detsim.programs.replay;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The classes with static initializers in the jars of the class path. */
final class Initializers {
    /** Classes in one run. Larger groups repeat less of a library's setup. */
    private static final int GROUP_SIZE = 50;
    /** The simulator and the test tools, whose static state all simulations share by design. */
    private static final String TOOLS =
            "(detsim-|junit-|opentest4j-|byte-buddy|mockito-|objenesis-|org\\.jacoco\\.|surefire).*";

    private Initializers() {
    }

    /** Returns the jars whose file names match a regular expression. */
    static List<File> jars(String pattern) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(File::new)
                .filter(file -> file.getName().endsWith(".jar") && file.getName().matches(pattern)).toList();
    }

    /** Returns groups of class names, separated by spaces, from the libraries whose file names match a regular expression. */
    static List<String> groups(String pattern) throws IOException {
        var groups = new ArrayList<String>();
        for (File jar : jars(pattern)) {
            if (!jar.getName().matches(TOOLS)) {
                classes(jar).stream().sorted().gather(Gatherers.windowFixed(GROUP_SIZE))
                        .forEach(group -> groups.add(String.join(" ", group)));
            }
        }
        return groups;
    }

    private static List<String> classes(File file) throws IOException {
        var names = new ArrayList<String>();
        try (var jar = new JarFile(file, false)) {
            for (JarEntry entry : jar.stream().filter(Initializers::isClass).toList()) {
                ClassModel type = ClassFile.of().parse(jar.getInputStream(entry).readAllBytes());
                if (type.methods().stream().anyMatch(method -> method.methodName().equalsString("<clinit>"))) {
                    names.add(type.thisClass().asInternalName().replace('/', '.'));
                }
            }
        }
        return names;
    }

    private static boolean isClass(JarEntry entry) {
        return entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/");
    }
}
