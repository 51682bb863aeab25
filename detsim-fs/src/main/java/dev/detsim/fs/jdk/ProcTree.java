package dev.detsim.fs.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.HostEntry;
import dev.detsim.fs.model.HostTree;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code /proc} that is simulated: the open descriptors of the calling process.
 *
 * @param caller gives the calling process
 */
record ProcTree(Supplier<Owner> caller) implements HostTree {
    private String own() {
        return "/proc/" + caller.get().pid();
    }

    @Override
    public @Nullable HostEntry look(String path) {
        String descriptors = own() + "/fd/";
        if (path.equals("/proc/self")) {
            return new HostEntry.HostLink(Long.toString(caller.get().pid()));
        }
        if (!path.startsWith(descriptors)) {
            return list(path) == null ? null : HostEntry.DIRECTORY;
        }
        String name = path.substring(descriptors.length());
        String target = name.matches("0|[1-9]\\d{0,8}") ? caller.get().files().target(Integer.parseInt(name)) : null;
        return target == null ? null : new HostEntry.HostLink(target);
    }

    @Override
    public String @Nullable [] list(String path) {
        if (path.equals("/proc")) {
            return new String[] {"self", Long.toString(caller.get().pid())};
        }
        if (path.equals(own() + "/fd")) {
            return caller.get().files().numbers().mapToObj(Integer::toString).toArray(String[]::new);
        }
        return path.equals(own()) ? new String[] {"fd"} : null;
    }

    @Override
    public int read(String path, long position, byte[] to, int length) {
        return -Errno.ENOENT;
    }
}
