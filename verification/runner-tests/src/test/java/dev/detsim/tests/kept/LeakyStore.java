package dev.detsim.tests.kept;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;

/** Main code with a bug in its error handling. Saved files depend on this code; see {@link Workers}. */
final class LeakyStore {
    private LeakyStore() {
    }

    static void save(Path file, boolean isFixed) throws IOException {
        var out = new FileOutputStream(file.toFile());
        try {
            out.write(1);
        } catch (IOException e) {
            if (isFixed) {
                out.close();
            }
            throw e;
        }
        out.close();
    }
}
