package dev.detsim.core.driver;

import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.DiskSpeed;
import dev.detsim.Fault;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The disks of one world: what the code under test reaches through the hooks. */
public interface DiskDriver extends DetsimFiles {
    /** All open files and locks of {@code process} are closed, as the kernel does for a process that ended. */
    void processEnded(Owner process);

    /** The world is over, and none of its threads is left. Called from outside. */
    void worldEnded();

    /** {@code host} has lost its power, after its process has ended: its disk loses what was not durable, as chance will. */
    void powerLost(Host host);

    /** This share of such calls on the disk of {@code host} fails, until the fault is closed; on these files only, unless null. */
    Fault fail(Host host, DiskError calls, double rate, @Nullable Predicate<Path> files);

    /** The disk of {@code host} follows these rules from now on. */
    void profile(Host host, DiskProfile profile);

    /** {@code host} has the disk of {@code other} from now on. */
    void share(Host host, Host other);

    /** So many bytes may be kept on the disk of {@code host}. */
    void quota(Host host, long bytes);

    /** Puts a real file or directory on the disk of {@code host}. Both paths are absolute. */
    void copyIn(Host host, Path real, Path to);

    /** Writes all files that nodes have written to a real directory, each node's in a folder of its name. Called from outside. */
    void writeTo(Path directory);

    /** The disk of {@code host} is so fast from now on. */
    void speed(Host host, DiskSpeed speed);

    /** Fails the next read, write or fsync on the disk of {@code host} by a thread that {@code isCaller} accepts. */
    Fault failOnce(Host host, BooleanSupplier isCaller);

    /** Returns the rules that the disk of {@code host} follows. */
    DiskProfile profileOf(Host host);

    /** Returns whether a process of {@code host} has ever mapped a file for writing. */
    boolean hasMappedForWriting(Host host);
}
