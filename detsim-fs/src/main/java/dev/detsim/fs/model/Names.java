package dev.detsim.fs.model;

/** The names of a disk, in which lost changes are taken back. */
interface Names {
    /** Removes a name if it stands for this inode, and returns whether it did. */
    boolean take(Place at, Inode entered);

    /** Gives a name back to an inode, unless another one has it. */
    void giveBack(Place at, Inode removed);
}
