package dev.detsim.core.plan;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A plan from a file, with what the file's comments say about its origin.
 *
 * @param hash the trace hash of the run from which the plan was saved
 */
public record SavedPlan(RunPlan plan, OptionalLong hash, Origin origin) {
    /** The text before the checksum, in the comment with the trace hash. */
    static final String CHECKSUM = ", checksum ";
    private static final Pattern WRITTEN = Pattern.compile("# trace hash .*" + CHECKSUM + "(\\p{XDigit}{8})\\b");
    /** The lines and the parts of lines that a rename in the program forces a user to change. */
    private static final Pattern NAMES =
            Pattern.compile("^(?:test|failure) .*|(?<= read | write )\\S+|(?<!\\S)\\S*\\.[\\p{L}_$<]\\S*");

    /** Who has written the lines of a plan. */
    public enum Origin {
        /** A user has written the plan. */
        HANDWRITTEN,
        /** An earlier release has written the plan. It may not state its failure, and edits cannot be detected. */
        UNCHECKED,
        /** The plan is as detsim wrote it, apart from comments and names. */
        UNCHANGED,
        /** A user has changed the plan after detsim wrote it. */
        EDITED
    }

    /**
     * Parses the text of a plan file.
     *
     * @throws IllegalArgumentException if a line cannot be read; the message names the line and what was expected
     */
    public static SavedPlan parse(String text) {
        return of(PlanText.parse(text), text);
    }

    /** Returns a plan that was parsed from this text, with its origin. */
    public static SavedPlan of(RunPlan plan, String text) {
        OptionalLong hash = PlanText.hash(text);
        Optional<Origin> checked = text.lines().map(WRITTEN::matcher).filter(Matcher::lookingAt).findFirst()
                .map(written -> written.group(1).equals(checksum(text)) ? Origin.UNCHANGED : Origin.EDITED);
        return new SavedPlan(plan, hash,
                checked.orElse(
                        hash.isPresent() || OlderPlans.isRecorded(plan, text) ? Origin.UNCHECKED : Origin.HANDWRITTEN));
    }

    /** Returns the checksum of the lines that decide the run. */
    static String checksum(String text) {
        CRC32 sum = new CRC32();
        text.lines().map(PlanReader::spaced).filter(line -> !line.startsWith("#"))
                .map(line -> line.startsWith("turn ") ? line : NAMES.matcher(line).replaceAll(""))
                .forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Returns whether the plan states a failure, or is too old to say that it had none. */
    public boolean mayHaveFailed() {
        return plan.failure().isPresent() || origin == Origin.UNCHECKED;
    }

    /** Returns a copy that runs another plan, which counts as an edit if it differs. */
    public SavedPlan changedTo(RunPlan other) {
        return other.equals(plan) ? this : new SavedPlan(other, hash, Origin.EDITED);
    }
}
