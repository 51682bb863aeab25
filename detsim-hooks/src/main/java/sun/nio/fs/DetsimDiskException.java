package sun.nio.fs;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** The error of a call on a disk. It has no stack trace, as it becomes another exception at once. */
final class DetsimDiskException extends Exception {
    private static final long serialVersionUID = 1;
    static final int ENOENT = 2;
    static final int EACCES = 13;
    static final int EEXIST = 17;
    static final int EXDEV = 18;
    static final int ENOTDIR = 20;
    static final int EISDIR = 21;
    static final int EINVAL = 22;
    static final int ENOTEMPTY = 39;
    static final int ELOOP = 40;
    static final int ENODATA = 61;
    /** An error of Linux. */
    final int errno;
    /** What else is to be said; null if the number says it. */
    private final @Nullable String text;

    DetsimDiskException(int errno) {
        this(errno, null);
    }

    DetsimDiskException(int errno, @Nullable String text) {
        super(null, null, false, false);
        this.errno = errno;
        this.text = text;
    }

    /** The same error, but {@code to} where it is {@code from}. */
    DetsimDiskException but(int from, int to) {
        return errno == from ? new DetsimDiskException(to) : this;
    }

    boolean isNotEmpty() {
        return errno == EEXIST || errno == ENOTEMPTY;
    }

    @Override
    public String getMessage() {
        return text == null ? DetsimDisk.calls().message(errno) : text;
    }

    /** What the JDK throws for it. */
    IOException of(Object file) {
        return of(file, null);
    }

    /** What the JDK throws for an error about two files. */
    IOException of(Object file, @Nullable Object other) {
        String name = file == null ? null : file.toString();
        String second = other == null ? null : other.toString();
        return text != null ? new IOException(text) : switch (errno) {
            case EACCES -> new AccessDeniedException(name, second, null);
            case ENOENT -> new NoSuchFileException(name, second, null);
            case EEXIST -> new FileAlreadyExistsException(name, second, null);
            case ELOOP -> new FileSystemException(name, second,
                    getMessage() + " or unable to access attributes of symbolic link");
            default -> new FileSystemException(name, second, getMessage());
        };
    }
}
