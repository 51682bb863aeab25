package dev.detsim.core.run;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.secret.Secrets;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Tells {@link Secrets} about the real settings files and class path resources that this JVM has opened. It needs the agent. */
final class OpenedSettings implements Runnable {
    @Override
    public void run() {
        String[] files = DetsimSettingsFiles.waiting();
        if (files.length == 0) {
            return;
        }
        RealMode.run(() -> {
            for (String file : files) {
                learn(file);
            }
            DetsimSettingsFiles.remove(files);
        });
    }

    private static void learn(String name) {
        String[] parts = name.split(DetsimSettingsFiles.IN_ARCHIVE, 2);
        // Reading a pipe or a device could block, or take the program's input.
        if (!new File(parts[0]).isFile()) {
            return;
        }
        try {
            if (parts.length == 1) {
                Secrets.learnFile(name, read(new FileInputStream(name)), false);
            } else {
                learnEntry(parts[0], parts[1]);
            }
        } catch (IOException unreadable) {
            // The program could not read it either.
        }
    }

    private static void learnEntry(String archive, String name) throws IOException {
        try (var zip = new ZipFile(archive)) {
            ZipEntry entry = zip.getEntry(name);
            if (entry != null) {
                Secrets.learnFile(name, read(zip.getInputStream(entry)), true);
            }
        }
    }

    private static byte[] read(InputStream opened) throws IOException {
        try (opened) {
            return opened.readNBytes(DetsimSettingsFiles.MOST_BYTES);
        }
    }
}
