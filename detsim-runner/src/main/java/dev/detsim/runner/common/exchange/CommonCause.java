package dev.detsim.runner.common.exchange;

/**
 * A cause that the failures of several tests may share.
 *
 * @param key  a text that is equal for failures with the same cause, in any JVM of a build
 * @param text the cause in words; empty if the class of the failure already names it
 */
public record CommonCause(String key, String text) {
}
