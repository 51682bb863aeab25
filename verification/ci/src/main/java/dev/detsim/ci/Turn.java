package dev.detsim.ci;

import java.nio.file.Path;
import java.util.List;

/**
 * The counter that rotates the slices. A date or a commit hash would move a resubmission away from the slice that has failed.
 *
 * @param age     when the counter was last changed, in words
 * @param changed the files that have changed since then, including those of that commit
 */
record Turn(int number, String age, List<String> changed) {
    private static final String FILE = ".ci/turn";

    static Turn read(Path root) {
        String text = TextFiles.read(root.resolve(FILE)).strip();
        if (!text.matches("\\d{1,9}")) {
            throw new CiException("%s contains [%s]: expected a number that is 0 or more".formatted(FILE, text));
        }
        int number = Integer.parseInt(text);
        var git = new Git(root);
        List<String> uncommitted = git.changedSince("HEAD");
        if (uncommitted.contains(FILE)) {
            return new Turn(number, "is not committed yet", uncommitted);
        }
        String[] commit = git.run("log", "-1", "--format=%H,%cs,%P", "--", FILE).split(",", -1);
        String parent = commit[2].split(" ")[0];
        if (parent.isEmpty()) {
            return new Turn(number,
                    "began at an unknown time: the clone lacks that history, so every file counts as changed",
                    git.files());
        }
        String commits = git.run("rev-list", "--count", parent + "..HEAD");
        return new Turn(number, "began on %s, and has %s commit(s)".formatted(commit[1], commits),
                git.changedSince(parent));
    }
}
