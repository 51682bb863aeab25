package dev.detsim.runner.jvm.launch;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The encoding of command lines, argument files and file names. Under {@code LC_ALL=C}, it is ASCII. */
public final class NativeEncoding {
    private NativeEncoding() {
    }

    /**
     * Returns the bytes of a text, with a question mark for each character that the encoding lacks. No file that this JVM can open has such
     * a character in its name. System properties may have one, so the new JVM must get them again after its start.
     */
    public static byte[] encode(String text) {
        return text.getBytes(charset());
    }

    /** Returns whether the encoding has all characters of a text. */
    public static boolean canEncode(String text) {
        return charset().newEncoder().canEncode(text);
    }

    /** On macOS, the launcher uses UTF-8 in every locale. */
    private static Charset charset() {
        var name = System.getProperty("native.encoding");
        return System.getProperty("os.name", "").startsWith("Mac") || !Charset.isSupported(name)
                ? StandardCharsets.UTF_8
                : Charset.forName(name);
    }
}
