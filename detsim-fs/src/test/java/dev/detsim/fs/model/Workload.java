package dev.detsim.fs.model;

import dev.detsim.DiskProfile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Calls on an empty disk, as text: {@code old f 8192 | open f; append f 4096; force f}. What is left of the bar is durable before
 * the rest begins. Old bytes are {@code o}, new ones {@code n}.
 */
final class Workload {
    private static final int MODE = 0666;
    private final DiskProfile profile;
    private final String[] before;
    private final String[] calls;
    private final Map<String, OpenFile> open = new TreeMap<>();
    private Disk disk = Disks.empty();
    private int allowed;

    Workload(String script, DiskProfile profile) {
        String[] parts = script.split("\\|", -1);
        before = parts[0].strip().split("; *");
        calls = parts[1].strip().split("; *");
        this.profile = profile;
    }

    int calls() {
        return calls.length;
    }

    /** Ends the calls when the power is lost. */
    private static final class PowerLost extends RuntimeException {
        private static final long serialVersionUID = 1;

        PowerLost() {
            super(null, null, false, false);
        }
    }

    /** All states that a loss of power may leave after {@code returned} calls, while the next one is being made. */
    Set<String> statesAfter(int returned) {
        Set<String> states = new TreeSet<>();
        int effects = 0;
        while (effects >= 0) {
            ChoicePath chance = new ChoicePath();
            boolean more;
            do {
                more = run(returned, effects);
                disk.powerLost(chance::between);
                states.add(new DiskState(disk).toString());
            } while (chance.next());
            effects = more ? effects + 1 : -1;
        }
        return states;
    }

    /** Makes so many calls and so many system calls of the next one; whether there would have been more. */
    private boolean run(int returned, int effects) {
        disk = Disks.empty();
        open.clear();
        allowed = Integer.MAX_VALUE;
        Arrays.stream(before).filter(call -> !call.isBlank()).forEach(call -> call(call.split(" "), 'o'));
        disk.profile(profile);
        for (int i = 0; i < returned; i++) {
            call(calls[i].split(" "), 'n');
        }
        if (returned == calls.length) {
            return false;
        }
        allowed = effects;
        try {
            call(calls[returned].split(" "), 'n');
            return false;
        } catch (PowerLost e) {
            return true;
        }
    }

    private void effect() {
        if (allowed-- == 0) {
            throw new PowerLost();
        }
    }

    private void call(String[] words, char fill) {
        String path = "/" + (words.length > 1 ? words[1].replaceFirst("^\\.$", "") : "");
        switch (words[0]) {
            case "old" -> {
                open(path, OpenFlags.O_WRONLY | OpenFlags.O_CREAT);
                write(path, number(words[2]), 0, fill);
            }
            case "open" -> open(path, flags(words));
            case "close" -> open.remove(path);
            case "append" -> write(path, number(words[2]), open.get(path).inode().size(), fill);
            case "write" -> write(path, number(words[2]), number(words[3]), fill);
            case "force", "force0", "mapforce" -> sync(open.get(path));
            case "truncate" -> truncate(path, number(words[2]));
            case "setlen" -> {
                open(path, OpenFlags.O_RDWR | OpenFlags.O_CREAT);
                truncate(path, number(words[2]));
            }
            case "raf" -> {
                open(path, OpenFlags.O_RDWR | OpenFlags.O_CREAT | OpenFlags.O_DSYNC);
                write(path, number(words[3]), number(words[4]), fill);
            }
            case "string" -> {
                open(path, OpenFlags.O_WRONLY | OpenFlags.O_CREAT | OpenFlags.O_TRUNC);
                write(path, number(words[2]), 0, fill);
            }
            case "map" -> map(path, number(words[2]), number(words[3]), fill);
            case "forcedir", "forcedir0" -> sync(Disks.open(disk, path, OpenFlags.O_RDONLY));
            case "opendir" -> Disks.open(disk, path, OpenFlags.O_RDONLY);
            default -> names(words, path);
        }
    }

    private void names(String[] words, String path) {
        effect();
        int result = switch (words[0]) {
            case "mkdir" -> disk.mkdir(path, MODE | 0111, 0);
            case "delete" -> disk.unlink(path, 0);
            case "move", "rename" -> disk.rename(path, "/" + words[2], 0);
            case "link" -> disk.link("/" + words[2], path, 0);
            case "symlink" -> disk.symlink(words[2], path, 0);
            default -> throw new IllegalArgumentException("call [" + String.join(" ", words) + "]");
        };
        if (result != 0) {
            throw new IllegalStateException(String.join(" ", words) + ": " + Errno.message(-result));
        }
    }

    private static int number(String word) {
        return Integer.parseInt(word);
    }

    private static int flags(String[] words) {
        List<String> options = new ArrayList<>(List.of(words));
        return OpenFlags.O_RDWR | (options.contains("CREATE_NEW") ? OpenFlags.O_CREAT | OpenFlags.O_EXCL : 0)
                | (options.contains("DSYNC") ? OpenFlags.O_DSYNC : 0);
    }

    private void open(String path, int flags) {
        effect();
        open.put(path, Disks.open(disk, path, flags));
    }

    private void write(String path, int length, long position, char fill) {
        effect();
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) fill);
        OpenFile file = open.get(path);
        file.write(ByteBuffer.wrap(bytes), position, 0);
        if (file.syncs()) {
            effect();
            file.sync(position, position + length);
        }
    }

    private void map(String path, int length, int position, char fill) {
        if (position + length > open.get(path).inode().size()) {
            truncate(path, position + length);
        }
        write(path, length, position, fill);
    }

    private void sync(OpenFile file) {
        effect();
        file.sync();
    }

    private void truncate(String path, int size) {
        effect();
        open.get(path).truncate(size, 0);
    }
}
