package dev.detsim.fs.jdk;

import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.HostEntry;
import dev.detsim.fs.model.HostTree;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file system of the machine that the simulation runs on, read in real mode. */
public final class RealHostTree implements HostTree {
    private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));

    /** There is only one. */
    public RealHostTree() {
    }

    @Override
    public @Nullable HostEntry look(String path) {
        DetsimMode.enterReal();
        try {
            return entry(Path.of(path));
        } catch (IOException | InvalidPathException e) {
            return null; // A name that the machine cannot encode is that of no file there.
        } finally {
            DetsimMode.exitReal();
        }
    }

    @Override
    public boolean hasExactNames() {
        return IS_LINUX;
    }

    /** Sockets, pipes and devices are not seen: reading one would let something of the machine in. */
    private static @Nullable HostEntry entry(Path path) throws IOException {
        var attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isDirectory()) {
            return HostEntry.DIRECTORY;
        }
        if (attributes.isSymbolicLink()) {
            return new HostEntry.HostLink(Files.readSymbolicLink(path).toString());
        }
        return attributes.isRegularFile() ? new HostEntry.HostFile(attributes.size(), Files.isExecutable(path)) : null;
    }

    /** {@code File.list} would decode the names in native code, which loses all but ASCII under {@code LC_ALL=C}. */
    @Override
    public String @Nullable [] list(String path) {
        DetsimMode.enterReal();
        try (var files = Files.list(Path.of(path))) {
            return files.map(file -> file.getFileName().toString()).toArray(String[]::new);
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return null;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Uses a stream, because a channel would close if the calling thread is interrupted. */
    @Override
    public int read(String path, long position, byte[] to, int length) {
        DetsimMode.enterReal();
        try (InputStream file = Files.newInputStream(Path.of(path))) {
            return file.skip(position) < position ? 0 : file.readNBytes(to, 0, length);
        } catch (AccessDeniedException e) {
            return -Errno.EACCES;
        } catch (NoSuchFileException e) {
            return -Errno.ENOENT;
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the host's file [" + path + "] for a simulated disk: " + e
                    + ". Expected a readable file that stays unchanged while the simulation runs", e);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The roots of a machine with Windows, such as {@code C:}. */
    public static List<String> drives() {
        DetsimMode.enterReal();
        try {
            return Arrays.stream(File.listRoots()).map(root -> root.getPath().substring(0, 2)).toList();
        } finally {
            DetsimMode.exitReal();
        }
    }
}
