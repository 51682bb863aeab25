package dev.detsim.runner.common;

import dev.detsim.core.secret.Secrets;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the files that belong to one test. A name is plain ASCII, so that it can be typed and stored anywhere. It ends in a hash whenever
 * another test could get the same name, also on a file system that ignores case.
 */
public final class FileNames {
    private static final int LONGEST = 150;
    private static final int HASH_BYTES = 6;
    /** A hyphen is excluded because it separates the name from a seed. */
    private static final Pattern PLAIN = Pattern.compile("[\\w.+]+");

    private FileNames() {
    }

    /** Returns the name for the files of a subject. */
    public static String of(Subject subject) {
        return of(subject, subject.qualified(), subject.qualified());
    }

    /** Returns the name for the files of one test of a subject, given the test's qualified name. Secrets among its parameters are left out. */
    public static String of(Subject subject, String test) {
        return of(subject, test, Secrets.maskTestName(test));
    }

    private static String of(Subject subject, String test, String shown) {
        var plain = shown.replace('$', '.');
        if (plain.length() <= LONGEST && PLAIN.matcher(plain).matches() && !isAmbiguous(subject, test)) {
            return plain;
        }
        var ascii = plain.replaceAll("[^\\w.+-]", "_");
        return ascii.substring(0, Math.min(LONGEST, ascii.length())) + "_" + hash(test + "\n" + subject.id());
    }

    /** Returns twelve hexadecimal digits that identify a text. */
    public static String hash(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The qualified name of a subject omits parameter types and the nested classes that its methods are in. */
    private static boolean isAmbiguous(Subject subject, String test) {
        var type = subject.type();
        if (test.equals(type.getName())) {
            return false;
        }
        var methods = test.substring(test.lastIndexOf('.') + 1);
        return methods.contains("$") || !subject.selected().keySet().stream().allMatch(type.getName()::equals)
                || Stream.of(methods.split("\\+")).anyMatch(method -> hasNamesake(type, method));
    }

    /** Returns whether two members of a class have this name if case is ignored. An overridden method counts once. */
    private static boolean hasNamesake(Class<?> type, String name) {
        try {
            var methods = lineage(type).flatMap(one -> Stream.of(one.getDeclaredMethods()))
                    .filter(method -> method.getName().equalsIgnoreCase(name)).map(FileNames::signature).distinct();
            return methods.count() > 1
                    || Stream.of(type.getDeclaredClasses()).map(Class::getSimpleName).anyMatch(name::equalsIgnoreCase);
        } catch (LinkageError unreadable) {
            return true;
        }
    }

    private static String signature(Method method) {
        return method.getName() + List.of(method.getParameterTypes());
    }

    /** Returns a class, followed by all of its supertypes. */
    public static Stream<Class<?>> lineage(Class<?> type) {
        var parents = Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(FileNames::lineage));
    }
}
