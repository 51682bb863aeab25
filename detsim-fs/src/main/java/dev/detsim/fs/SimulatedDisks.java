package dev.detsim.fs;

import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.DiskSpeed;
import dev.detsim.Fault;
import dev.detsim.core.driver.DiskDriver;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.fs.jdk.SystemCalls;
import dev.detsim.fs.model.HostTree;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The disks of one world. Every simulated host has one; its processes reach it through {@code java.io}, {@code java.nio.file}
 * and {@code FileChannel}, which are the JDK's own down to the system calls.
 *
 * <p>A disk shows the files of the real host (class path, configuration, test resources) through a copy-on-write overlay: what
 * is written, created, renamed or deleted is so for the processes of that simulated host only, and nothing real is touched. It
 * outlives its processes and ends with the world. A killed process keeps all that it wrote; when a host loses its power, what was
 * not forced is lost as the file system of the disk would lose it: {@link DiskProfile}.
 *
 * <p>Names in a directory are listed in an order that each disk has from the seed, as ext4 has it from hashes.
 *
 * <p>What is the same on any machine: files of the host were last changed on 2000-01-01 and belong to the process; users are
 * {@code root} (0) and {@code user} (1000, all processes), the mode mask is 022; disks have 1 TiB, half of it free;
 * {@code /sys} does not exist, and {@code /proc} has only {@code self/fd}; {@code /dev} has {@code fd}, {@code null}, {@code zero}, {@code random},
 * {@code urandom}, the last two drawn from the seed, and {@code shm}: a file system in memory, which a loss of power empties, and
 * to which nothing can be renamed. {@code /tmp} and {@code /run} are on the disk, as they are in containers. {@code /etc/hosts}
 * names the hosts of the world, {@code /etc/hostname} the disk's own, and {@code /etc/resolv.conf} a name server there. Disks are
 * mounted with {@code relatime}, and times are those of the last of 250 ticks a second: files that are written in turn often have
 * the same.
 *
 * <p>Calls with an effect are scheduling points: creating, writing, cutting, renaming, removing, fsync, locking, and looking at
 * or reading what has been changed in this world. They take time, as {@link DiskSpeed} says; while a thread waits for its disk,
 * others run. Stores into mapped files are no scheduling points.
 */
public final class SimulatedDisks implements DiskDriver {
    private final SystemCalls calls;

    /** Disks over {@code tree}. */
    public SimulatedDisks(DriverContext world, HostTree tree) {
        calls = new SystemCalls(world, tree);
    }

    @Override
    public DetsimPathCalls paths() {
        return calls.paths();
    }

    @Override
    public DetsimChannelCalls channels() {
        return calls.channels();
    }

    @Override
    public DetsimStreamCalls streams() {
        return calls.streams();
    }

    @Override
    public DetsimWatchCalls watches() {
        return calls.watches();
    }

    @Override
    public DetsimFileCalls files() {
        return calls.files();
    }

    @Override
    public DetsimNativeFiles natives() {
        return calls.natives();
    }

    @Override
    public void processEnded(Owner process) {
        calls.processEnded(process);
    }

    @Override
    public void worldEnded() {
        calls.worldEnded();
    }

    @Override
    public void powerLost(Host host) {
        calls.powerLost(host);
    }

    @Override
    public Fault fail(Host host, DiskError error, double rate, @Nullable Predicate<Path> files) {
        return calls.disks().faults().fail(host, error, rate, files);
    }

    @Override
    public Fault failOnce(Host host, BooleanSupplier isCaller) {
        return calls.disks().faults().failOnce(host, isCaller);
    }

    @Override
    public DiskProfile profileOf(Host host) {
        return calls.disks().profileOf(host);
    }

    @Override
    public boolean hasMappedForWriting(Host host) {
        return calls.disks().hasMappedForWriting(host);
    }

    @Override
    public void profile(Host host, DiskProfile profile) {
        calls.profile(host, profile);
    }

    @Override
    public void share(Host host, Host other) {
        calls.disks().share(host, other);
    }

    @Override
    public void quota(Host host, long bytes) {
        calls.disks().quota(host, bytes);
    }

    @Override
    public void copyIn(Host host, Path real, Path to) {
        calls.disks().copyIn(host, real.toString(), to.toString());
    }

    @Override
    public void writeTo(Path directory) {
        calls.disks().writeTo(directory);
    }

    @Override
    public void speed(Host host, DiskSpeed speed) {
        calls.speed(host, speed);
    }
}
