package dev.detsim.spark;

import java.io.Serializable;
import java.util.Map;

/**
 * What a unit has left.
 *
 * @param unit   its index
 * @param files  its results: the content of each file by its name, which may have folders
 * @param output what it said once they were there
 */
record UnitResult(int unit, Map<String, String> files, String output) implements Serializable {
}
