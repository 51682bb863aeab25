package dev.detsim.agent.cache;

import java.util.List;
import jdk.internal.misc.CDS;
import jdk.internal.misc.VM;

/** How a JVM links the JDK's classes. The same code loads different classes in each case, because a verification loads those that it compares. */
public enum Linking {
    /** With the JDK's own class data archive, whose classes repeat a part of their verification. */
    DEFAULT_ARCHIVE,
    /** Without an archive, and without verification. */
    NO_ARCHIVE,
    /** With verification, or with an archive of the user's, which can hold any class. */
    VERIFYING;

    private static final List<String> VERIFYING_OPTIONS = List.of("-XX:SharedArchiveFile", "-XX:ArchiveClassesAtExit",
            "-XX:AOT", "-Xverify:all", "+BytecodeVerificationLocal");

    /** Returns that of this JVM. */
    public static Linking running() {
        String[] arguments = VM.getRuntimeArguments(); // Null if the JVM has no options.
        for (String argument : arguments == null ? new String[0] : arguments) {
            for (String option : VERIFYING_OPTIONS) {
                if (argument.contains(option) || argument.equals("-Xverify")) {
                    return VERIFYING;
                }
            }
        }
        return CDS.isUsingArchive() ? DEFAULT_ARCHIVE : NO_ARCHIVE;
    }
}
