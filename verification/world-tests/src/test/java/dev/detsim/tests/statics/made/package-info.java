/** Classes that are made at run time, by a loader that shows no class file of them. */
package dev.detsim.tests.statics.made;
