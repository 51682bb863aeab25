package dev.detsim.runner.common;

import java.util.List;

/** A plain test class that can run after others in one world, and so reuse what they have set up. */
public interface SharingSubject extends Subject {
    /** Returns this class after some others, whose results do not count. A class that is named twice runs once. */
    Subject after(List<SharingSubject> earlier);

    /** Returns a subject with the same runs as that of {@link #after}, in which the tests of all classes get a result. */
    Subject with(List<SharingSubject> earlier);

    /** Returns whether the ID of a test or container belongs to this class. */
    boolean owns(String test);
}
