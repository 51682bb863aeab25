package dev.detsim.runner.common.plugin;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of the libraries that both build plugins replace. A row applies from its first version up to its oldest working one. */
public enum Upgrade {
    /** detsim needs the API of 5.10. The versions in this row are those of Jupiter; see {@link JUnitRelease}. */
    JUNIT("JUnit", "org\\.junit\\.(jupiter|platform|vintage):(?!junit-platform-surefire-provider).*", "0", "5.10",
            "5.10.5"),
    /** The Vintage engine refuses older versions. */
    JUNIT_4("JUnit", "junit:junit", "0", "4.12", "4.13.2"),
    /** TestNG's engine for the JUnit Platform refuses older versions. */
    TEST_NG("TestNG", "org\\.testng:testng", "0", "6.14.3", "6.14.3"),
    /** Older versions refuse the JDK's class files, so that Mockito and MockK cannot create mocks. */
    BYTE_BUDDY("Byte Buddy", "net\\.bytebuddy:byte-buddy(-agent)?", "0", "1.17.5", "1.17.8"),
    /** Older versions refuse the JDK's class files. */
    ASM("ASM", "org\\.ow2\\.asm:asm(-(analysis|commons|tree|util))?", "0", "9.8", "9.8"),
    /** Older versions cannot compile scripts at run time. Groovy 2 has no version that can, and Groovy 3 is no drop-in replacement for it. */
    GROOVY_3("Groovy", "org\\.codehaus\\.groovy:groovy(-(?!all$|bom$|eclipse).*)?", "3", "3.0.25", "3.0.25"),
    /** Older versions cannot compile scripts at run time. */
    GROOVY_4("Groovy", "org\\.apache\\.groovy:groovy(-(?!all$|bom$).*)?", "4", "4.0.27", "4.0.27"),
    /**
     * Older agents print a stack trace for each class of the JDK's version, such as a mock. Only the Java agent is replaced, because classes
     * that were instrumented offline need their own version on the class path.
     */
    JACOCO("JaCoCo", "org\\.jacoco:org\\.jacoco\\.agent", "0", "0.8.13", "0.8.14");

    private final String title;
    private final Pattern modules;
    private final String first;
    private final String oldestWorking;
    private final String replacement;

    Upgrade(String title, String modules, String first, String oldestWorking, String replacement) {
        this.title = title;
        this.modules = Pattern.compile(modules);
        this.first = first;
        this.oldestWorking = oldestWorking;
        this.replacement = replacement;
    }

    /** Returns the row of a library, whatever its version. */
    public static Optional<Upgrade> of(Library library) {
        return Stream.of(values()).filter(row -> row.covers(library)).findFirst();
    }

    /** Returns whether a library belongs to this row, whatever its version. */
    public boolean covers(Library library) {
        return modules.matcher(library.module()).matches();
    }

    /** Returns the version that replaces the given one; empty if that stays. */
    public Optional<String> replacementOf(String version) {
        return Optional.of(replacement)
                .filter(any -> Library.compare(version, first) >= 0 && Library.compare(version, oldestWorking) < 0);
    }

    String replacement() {
        return replacement;
    }

    /** Returns a text such as {@code Byte Buddy 1.14.9 to 1.17.8}. */
    public String describe(String from, String to) {
        return title + " " + from + " to " + to;
    }
}
