package dev.detsim.fs.jdk;

import dev.detsim.DiskProfile;
import dev.detsim.DiskSpeed;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.Reason;
import dev.detsim.fs.model.Descriptors;
import dev.detsim.fs.model.HostTree;

/** All calls on the disks of one world, by the part of the JDK that makes them. */
public final class SystemCalls {
    private static final Reason CHANGES = new Reason("changes in a directory", true);
    private static final Reason LOCK = new Reason("a file lock", false);
    /** So many worlds in turn have descriptors of their own: one that leaks from a world to the next fails there. */
    private static final int TURNS = 127;
    private static final int HALF = DetsimFiles.FIRST_DESCRIPTOR / 2;
    private final HostDisks disks;
    private final OpenFiles open;
    private final WatchCalls watches;
    private final PathCalls paths;
    private final ChannelCalls channels;
    private final StreamCalls streams;
    private final FileCalls files;
    private final NativeFiles natives;

    /** Calls on disks over the files of {@code tree}. */
    public SystemCalls(DriverContext world, HostTree tree) {
        disks = new HostDisks(world, tree);
        int first = DetsimFiles.FIRST_DESCRIPTOR * (1 + disks.number() % TURNS);
        watches = new WatchCalls(disks, world.newCallQueue(CHANGES), new Descriptors<>(first + HALF, HALF));
        DiskEffects effects = new DiskEffects(world, disks, watches);
        open = new OpenFiles(disks, effects, world.newCallQueue(LOCK), new Descriptors<>(first, HALF));
        paths = new PathCalls(disks, effects, open, watches);
        channels = new ChannelCalls(disks, effects, open);
        streams = new StreamCalls(disks, open);
        files = new FileCalls(disks, effects, open, paths);
        natives = new NativeFiles(effects, open);
    }

    /** What the calls are about. */
    public HostDisks disks() {
        return disks;
    }

    /** Those of {@code sun.nio.fs}. */
    public DetsimPathCalls paths() {
        return paths;
    }

    /** Those of {@code sun.nio.ch}. */
    public DetsimChannelCalls channels() {
        return channels;
    }

    /** Those of the streams of {@code java.io}. */
    public DetsimStreamCalls streams() {
        return streams;
    }

    /** Those of {@code java.io.File}. */
    public DetsimFileCalls files() {
        return files;
    }

    /** Those of native libraries. */
    public DetsimNativeFiles natives() {
        return natives;
    }

    /** Those of {@code sun.nio.fs.LinuxWatchService}. */
    public DetsimWatchCalls watches() {
        return watches;
    }

    /** The disk of {@code host} loses what was not durable, as chance will. */
    public void powerLost(Host host) {
        disks.powerLost(host);
    }

    /** The disk of {@code host} follows these rules from now on. */
    public void profile(Host host, DiskProfile profile) {
        disks.profile(host, profile);
    }

    /** The disk of {@code host} is so fast from now on. */
    public void speed(Host host, DiskSpeed speed) {
        disks.speed(host, speed);
    }

    /** The world is over, with all of its threads. */
    public void worldEnded() {
        open.mapped().worldEnded();
        disks.worldEnded();
    }

    /** Closes what {@code process} has open, and gives back its locks. */
    public void processEnded(Owner process) {
        open.processEnded(process);
        watches.processEnded(process);
        paths.processEnded(process);
        channels.processEnded(process);
    }
}
