package dev.detsim.spark;

import java.util.regex.Pattern;

/**
 * The status of a shard, read from the tag at the start of an output line: {@code detsim: [shard=3 status=done]}. The text after the tag
 * is for people and is never parsed.
 */
enum ShardStatus {
    /** The line has no tag. */
    NONE,
    /** The shard reports an event, such as a failing seed, that the driver prints at once. */
    EVENT,
    /** The shard has written its results. The driver prints the line after it has stored them. */
    DONE;

    private static final Pattern TAG = Pattern.compile("detsim: \\[shard=\\d+ status=([a-z-]+)]");

    /** Returns the status of one line of a shard's output. */
    static ShardStatus of(String line) {
        var tag = TAG.matcher(line);
        if (!tag.lookingAt()) {
            return NONE;
        }
        return tag.group(1).equals("done") ? DONE : EVENT;
    }
}
