package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An inotify instance: the directories that it watches, and what has happened in them since it was last read. inotify(7). */
public final class Inotify {
    /** The content of a file has changed. */
    static final int MODIFY = 0x2;
    /** Its permissions, owner or times have. */
    static final int ATTRIB = 0x4;
    /** A name was moved away. */
    static final int MOVED_FROM = 0x40;
    /** A name was moved here. */
    static final int MOVED_TO = 0x80;
    /** A name was made. */
    static final int CREATE = 0x100;
    /** A name was removed. */
    static final int DELETE = 0x200;
    private static final int OVERFLOW = 0x4000;
    private static final int IGNORED = 0x8000;
    /** {@code /proc/sys/fs/inotify/max_queued_events}. */
    private static final int MOST_EVENTS = 16_384;
    /** The size of {@code struct inotify_event}; names are filled up to a multiple of it. */
    private static final int HEADER = 16;

    private final TreeMap<Integer, Watch> watches = new TreeMap<>();
    private final ArrayDeque<Event> events = new ArrayDeque<>();
    private int last;

    /** A watched directory. */
    private record Watch(Directory directory, int mask) {
    }

    /** What happened; the name is empty if it is about the watch itself. */
    private record Event(int watch, int mask, String name) {
        void write(ByteBuffer to) {
            byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
            to.putInt(watch).putInt(mask).putInt(0).putInt(padded(bytes.length)).put(bytes);
            to.position(to.position() + padded(bytes.length) - bytes.length);
        }

        int size() {
            return HEADER + padded(name.getBytes(StandardCharsets.UTF_8).length);
        }

        private static int padded(int length) {
            return length == 0 ? 0 : (length / HEADER + 1) * HEADER;
        }
    }

    /** {@code inotify_add_watch} of a directory: the number of the watch, the same if there is one. */
    int add(Directory directory, int mask) {
        Integer known = numberOf(directory);
        int number = known == null ? ++last : known;
        watches.put(number, new Watch(directory, mask));
        if (known == null) {
            directory.watchers().add(this);
        }
        return number;
    }

    private @Nullable Integer numberOf(Directory directory) {
        return watches.entrySet().stream().filter(w -> w.getValue().directory == directory)
                .map(w -> w.getKey()).findFirst().orElse(null);
    }

    /** {@code inotify_rm_watch}. */
    public int remove(int number) {
        Watch watch = watches.remove(number);
        if (watch == null) {
            return -Errno.EINVAL;
        }
        watch.directory.watchers().remove(this);
        put(new Event(number, IGNORED, ""));
        return 0;
    }

    /** The end of all watches. */
    public void close() {
        watches.values().forEach(watch -> watch.directory.watchers().remove(this));
        watches.clear();
        events.clear();
    }

    /** Something has happened to a name in a directory. */
    void happened(Directory directory, int event, String name) {
        Integer number = numberOf(directory);
        if (number != null && (watches.get(number).mask & event) != 0) {
            put(new Event(number, event, name));
        }
    }

    /** A directory was removed, and with it the watch. */
    void gone(Directory directory) {
        Integer number = numberOf(directory);
        if (number != null) {
            remove(number);
        }
    }

    /** An event that repeats the last one adds nothing; too many are told by one. */
    private void put(Event event) {
        if (events.size() == MOST_EVENTS) {
            events.add(new Event(-1, OVERFLOW, ""));
        } else if (events.size() < MOST_EVENTS && !event.equals(events.peekLast())) {
            events.add(event);
        }
    }

    /** Whether there is something to read. */
    public boolean isReadable() {
        return !events.isEmpty();
    }

    /** {@code read(2)}: as many whole events as there is room for; the count, or a negated errno. */
    public int read(byte[] into) {
        ByteBuffer to = ByteBuffer.wrap(into).order(ByteOrder.nativeOrder());
        while (!events.isEmpty() && events.element().size() <= to.remaining()) {
            events.remove().write(to);
        }
        return to.position() > 0 ? to.position() : events.isEmpty() ? -Errno.EAGAIN : -Errno.EINVAL;
    }
}
