package dev.detsim.tests.values;

/** What a subclass writes here is a write to this class's field. */
class Parent {
    /** Written by subclasses. */
    protected int inherited;
}
