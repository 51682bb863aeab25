package sun.nio.fs;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import sun.nio.cs.UTF_8;

/** The view {@code user} of a file: its extended attributes. */
final class DetsimUserView extends AbstractUserDefinedFileAttributeView {
    private static final String SPACE = "user.";
    private static final int LONGEST = 255;
    private final DetsimPath file;
    private final boolean follow;

    DetsimUserView(DetsimPath file, boolean follow) {
        this.file = file;
        this.follow = follow;
    }

    /** What is done with an open file. */
    private interface Use<T> {
        T of(int fd) throws DetsimDiskException, IOException;
    }

    private <T> T open(String otherwise, Use<T> use) throws IOException {
        int fd;
        try {
            fd = DetsimDisk.openForAttributes(file, follow);
        } catch (DetsimDiskException e) {
            throw e.of(file);
        }
        try {
            return use.of(fd);
        } catch (DetsimDiskException e) {
            throw new FileSystemException(file.toString(), null, otherwise + ": " + e.getMessage());
        } finally {
            DetsimDisk.close(fd);
        }
    }

    private String full(String name) throws IOException {
        if (name == null) {
            throw new NullPointerException("'name' is null");
        }
        if ((SPACE + name).getBytes(UTF_8.INSTANCE).length > LONGEST) {
            throw new FileSystemException(file.toString(), null, "'" + SPACE + name + "' is too big");
        }
        return SPACE + name;
    }

    /** The value of an attribute. */
    static byte[] get(int fd, String name) throws DetsimDiskException {
        byte[] value = DetsimDisk.calls().fgetxattr(fd, name);
        if (value == null) {
            throw new DetsimDiskException(DetsimDiskException.ENODATA);
        }
        return value;
    }

    /** Copies all attributes from one open file to another, as far as possible. */
    static void copy(int from, int to) {
        for (String name : DetsimDisk.calls().flistxattr(from).split("\0")) {
            if (!name.isEmpty()) {
                DetsimDisk.calls().fsetxattr(to, name, DetsimDisk.calls().fgetxattr(from, name));
            }
        }
    }

    @Override
    public List<String> list() throws IOException {
        return open("Unable to get list of extended attributes", fd -> {
            List<String> names = new ArrayList<>();
            for (String name : DetsimDisk.calls().flistxattr(fd).split("\0")) {
                if (name.startsWith(SPACE)) {
                    names.add(name.substring(SPACE.length()));
                }
            }
            return List.copyOf(names);
        });
    }

    @Override
    public int size(String name) throws IOException {
        return open("Unable to get size of extended attribute '" + name + "'", fd -> get(fd, full(name)).length);
    }

    @Override
    public int read(String name, ByteBuffer to) throws IOException {
        if (to.isReadOnly()) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        return open("Error reading extended attribute '" + name + "'", fd -> {
            byte[] value = get(fd, full(name));
            if (value.length > to.remaining()) {
                throw new DetsimDiskException(0, "Insufficient space in buffer");
            }
            to.put(value);
            return value.length;
        });
    }

    @Override
    public int write(String name, ByteBuffer from) throws IOException {
        return open("Error writing extended attribute '" + name + "'", fd -> {
            byte[] value = new byte[from.remaining()];
            from.duplicate().get(value);
            DetsimDisk.check(DetsimDisk.calls().fsetxattr(fd, full(name), value));
            from.position(from.limit());
            return value.length;
        });
    }

    @Override
    public void delete(String name) throws IOException {
        open("Unable to delete extended attribute '" + name + "'", fd -> {
            DetsimDisk.check(DetsimDisk.calls().fsetxattr(fd, full(name), null));
            return name;
        });
    }
}
