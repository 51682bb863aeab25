package dev.detsim.runner.jvm.daemon;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.ConstantDescs;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A class file as an input of runs. Its <i>declarations</i> are all that a run can observe without calling one of its methods: everything but
 * the bodies of methods and constructors. They include the static initializer, whose constants all worlds can share.
 *
 * @param code                the version of the whole file
 * @param declarations        the version of the declarations
 * @param namedByCode         the binary names of the classes that the whole file mentions
 * @param namedByDeclarations those that the declarations mention
 */
record ClassSummary(String code, String declarations, Set<String> namedByCode, Set<String> namedByDeclarations) {
    /** The summary of a class that has no file. */
    static final ClassSummary ABSENT = new ClassSummary("absent", "absent", Set.of(), Set.of());
    private static final ClassFile WITHOUT_DEBUG_INFO = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
            ClassFile.StackMapsOption.DROP_STACK_MAPS);
    private static final ClassTransform DROP_BODIES = ClassTransform.transformingMethods(
            method -> !method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME),
            MethodTransform.dropping(CodeModel.class::isInstance));
    /** A class in a descriptor or a generic signature (JVMS 4.3, 4.7.9). */
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;:<>()\\[]++)[;<]");

    /** Reads a class file, and keeps the names that pass a test. */
    static ClassSummary of(byte[] file, Predicate<String> isWanted) {
        String code = FileVersions.checksum(file);
        try {
            byte[] declarations = WITHOUT_DEBUG_INFO.transformClass(WITHOUT_DEBUG_INFO.parse(file), DROP_BODIES);
            return new ClassSummary(code, FileVersions.checksum(declarations), names(file, isWanted),
                    names(declarations, isWanted));
        } catch (IllegalArgumentException | IllegalStateException malformed) {
            return new ClassSummary(code, code, Set.of(), Set.of()); // The JVM cannot load it either.
        }
    }

    private static Set<String> names(byte[] file, Predicate<String> isWanted) {
        var names = new HashSet<String>();
        for (var entry : WITHOUT_DEBUG_INFO.parse(file).constantPool()) {
            if (entry instanceof ClassEntry type) {
                names.add(type.asInternalName().replace('/', '.'));
            } else if (entry instanceof Utf8Entry text && text.stringValue().indexOf(';') >= 0) {
                IN_DESCRIPTOR.matcher(text.stringValue()).results()
                        .forEach(found -> names.add(found.group(1).replace('/', '.')));
            }
        }
        names.removeIf(isWanted.negate());
        return Set.copyOf(names);
    }
}
