package sun.nio.fs;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.Objects;
import sun.nio.cs.UTF_8;

/** A path of a node where the JDK has no {@code UnixPath}, with the same names, order and hash code. */
public final class DetsimPath implements Path {
    private static final DetsimPath EMPTY = new DetsimPath("");
    static final DetsimPath ROOT = new DetsimPath("/");
    /** Without a slash at the end or two in a row. */
    private final String text;
    /** Made when they are asked for. */
    private String @Nullable [] names;
    private int hash;

    private DetsimPath(String text) {
        this.text = text;
    }

    // ---- making

    /** The path that a program means by a text. */
    static DetsimPath parse(String input) {
        String text = DetsimWindowsNames.onNode(input);
        for (int i = 0; i < text.length(); i++) {
            check(input, text, i);
        }
        return new DetsimPath(DetsimWindowsNames.tidy(text));
    }

    private static void check(String input, String text, int at) {
        char c = text.charAt(at);
        if (c == 0) {
            throw new InvalidPathException(input, "Nul character not allowed");
        }
        boolean paired = Character.isHighSurrogate(c)
                ? at + 1 < text.length() && Character.isLowSurrogate(text.charAt(at + 1))
                : at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
        if (Character.isSurrogate(c) && !paired) {
            throw new InvalidPathException(input, "Malformed input or input contains unmappable characters");
        }
    }

    /** The path on a node. Those of Windows were made by code that ran before the world. */
    static DetsimPath of(Path path) {
        if (path instanceof DetsimPath own) {
            return own;
        }
        if (path.getFileSystem().provider() != DetsimFileSystem.INSTANCE.provider()) {
            throw new ProviderMismatchException();
        }
        return parse(path.toString());
    }

    private static DetsimPath join(boolean absolute, String[] names, int from, int to) {
        StringBuilder text = new StringBuilder(absolute ? "/" : "");
        for (int i = from; i < to; i++) {
            text.append(i == from ? "" : "/").append(names[i]);
        }
        return new DetsimPath(text.toString());
    }

    // ---- names

    /** The root has no name, and the empty path has one, which is empty. */
    private String[] names() {
        if (names == null) {
            names = text.equals("/") ? new String[0] : (isAbsolute() ? text.substring(1) : text).split("/", -1);
        }
        return names;
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    @Override
    public DetsimFileSystem getFileSystem() {
        return DetsimFileSystem.INSTANCE;
    }

    @Override
    public boolean isAbsolute() {
        return text.startsWith("/");
    }

    @Override
    public @Nullable Path getRoot() {
        return isAbsolute() ? ROOT : null;
    }

    @Override
    public @Nullable DetsimPath getFileName() {
        int count = getNameCount();
        return count == 0 ? null : count == 1 && !isAbsolute() ? this : getName(count - 1);
    }

    @Override
    public @Nullable DetsimPath getParent() {
        int end = text.lastIndexOf('/');
        return getNameCount() == 0 || end < 0 ? null : end == 0 ? ROOT : new DetsimPath(text.substring(0, end));
    }

    @Override
    public int getNameCount() {
        return names().length;
    }

    @Override
    public DetsimPath getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public DetsimPath subpath(int from, int to) {
        if (from < 0 || from >= getNameCount() || to > getNameCount() || from >= to) {
            throw new IllegalArgumentException();
        }
        return join(false, names(), from, to);
    }

    @Override
    public boolean startsWith(Path other) {
        return Objects.requireNonNull(other) instanceof DetsimPath that && that.isAbsolute() == isAbsolute()
                && that.getNameCount() <= getNameCount() && hasAt(0, that);
    }

    @Override
    public boolean endsWith(Path other) {
        return Objects.requireNonNull(other) instanceof DetsimPath that
                && (that.isAbsolute() ? that.equals(this)
                        : that.getNameCount() <= getNameCount()
                                && hasAt(getNameCount() - that.getNameCount(), that));
    }

    private boolean hasAt(int start, DetsimPath part) {
        return Arrays.equals(names(), start, start + part.getNameCount(), part.names(), 0, part.getNameCount());
    }

    // ---- other paths

    @Override
    public DetsimPath resolve(Path other) {
        DetsimPath child = of(other);
        return isEmpty() || child.isAbsolute() ? child : child.isEmpty() ? this : child(child.text);
    }

    /** The path of an entry of this directory. */
    private DetsimPath child(String name) {
        return new DetsimPath(text.equals("/") ? "/" + name : text + "/" + name);
    }

    @Override
    public DetsimPath normalize() {
        String[] kept = new String[getNameCount()];
        int count = 0;
        for (String name : names()) {
            boolean up = name.equals("..");
            if (up && count > 0 && !kept[count - 1].equals("..")) {
                count--;
            } else if (!name.equals(".") && !(up && count == 0 && isAbsolute())) {
                kept[count++] = name;
            }
        }
        return count == getNameCount() ? this : join(isAbsolute(), kept, 0, count);
    }

    private boolean hasDots() {
        for (String name : names()) {
            if (name.equals(".") || name.equals("..")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public DetsimPath relativize(Path other) {
        DetsimPath child = of(other);
        if (child.equals(this)) {
            return EMPTY;
        }
        if (isAbsolute() != child.isAbsolute()) {
            throw new IllegalArgumentException("'other' is different type of Path");
        }
        boolean tidies = hasDots() || child.hasDots();
        return isEmpty() ? child : tidies ? normalize().way(child.normalize(), this, other) : way(child, this, other);
    }

    /** Up from here, and down to {@code child}. The other two are those that a caller knows. */
    private DetsimPath way(DetsimPath child, Path from, Path to) {
        String[] here = isEmpty() ? new String[0] : names();
        String[] there = child.isEmpty() ? new String[0] : child.names();
        int mismatch = Arrays.mismatch(here, there);
        int common = mismatch < 0 ? here.length : mismatch;
        StringBuilder way = new StringBuilder();
        for (int i = common; i < here.length; i++) {
            if (here[i].equals("..")) {
                throw new IllegalArgumentException("Unable to compute relative  path from " + from + " to " + to);
            }
            way.append(way.isEmpty() ? ".." : "/..");
        }
        for (int i = common; i < there.length; i++) {
            way.append(way.isEmpty() ? "" : "/").append(there[i]);
        }
        return new DetsimPath(way.toString());
    }

    @Override
    public DetsimPath toAbsolutePath() {
        return isAbsolute() ? this : DetsimFileSystem.INSTANCE.directory().resolve(this);
    }

    // ---- the disk

    /** What the calls of a disk take. */
    String absolute() {
        return toAbsolutePath().text;
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        DetsimPath absolute = toAbsolutePath();
        try {
            if (Util.followLinks(options)) {
                return new DetsimPath(DetsimDisk.realpath(absolute));
            }
        } catch (DetsimDiskException e) {
            throw e.of(this);
        }
        DetsimPath real = withoutDots(absolute);
        statAt(real);
        return real;
    }

    /** Leaves {@code ..} behind a link, which may lead elsewhere, and behind another one that was left. */
    private static DetsimPath withoutDots(DetsimPath absolute) throws IOException {
        DetsimPath result = ROOT;
        boolean behindDots = false;
        for (String name : absolute.names()) {
            boolean up = name.equals("..");
            if (up && !statAt(result).isSymbolicLink() && !behindDots) {
                result = result.getParent() == null ? ROOT : result.getParent();
            } else if (!name.equals(".")) {
                behindDots = up;
                result = result.child(name);
            }
        }
        return result;
    }

    private static DetsimFileAttributes statAt(DetsimPath path) throws IOException {
        try {
            return DetsimDisk.stat(path, false);
        } catch (DetsimDiskException e) {
            throw e.of(path);
        }
    }

    @Override
    public URI toUri() {
        return DetsimPathUris.of(this);
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        if (Objects.requireNonNull(watcher) instanceof AbstractWatchService service) {
            return service.register(this, events, modifiers);
        }
        throw new ProviderMismatchException();
    }

    // ---- Object

    byte[] bytes() {
        return text.getBytes(UTF_8.INSTANCE);
    }

    @Override
    public int compareTo(Path other) {
        return Arrays.compareUnsigned(bytes(), ((DetsimPath) other).bytes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DetsimPath that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            int h = 0;
            for (byte b : bytes()) {
                h = 31 * h + (b & 0xff);
            }
            hash = h;
        }
        return hash;
    }

    @Override
    public String toString() {
        return text;
    }
}
