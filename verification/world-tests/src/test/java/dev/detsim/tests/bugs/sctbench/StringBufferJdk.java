package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.Arrays;

/** A text that is appended to another as in JDK 1.4: the length is asked first, the characters later, under two locks. */
final class StringBufferJdk implements Program {
    private final Text appended = new Text("abc");

    @Override
    public void run() throws Exception {
        Text whole = new Text("");
        Crew.run(() -> whole.append(appended), appended::clear);
    }

    private static final class Text {
        private char[] characters;

        Text(String initial) {
            characters = initial.toCharArray();
        }

        synchronized int length() {
            return characters.length;
        }

        synchronized char at(int index) {
            return characters[index];
        }

        synchronized void clear() {
            characters = new char[0];
        }

        synchronized void append(Text other) {
            int more = other.length();
            int before = characters.length;
            characters = Arrays.copyOf(characters, before + more);
            for (int i = 0; i < more; i++) {
                characters[before + i] = other.at(i);
            }
        }
    }
}
