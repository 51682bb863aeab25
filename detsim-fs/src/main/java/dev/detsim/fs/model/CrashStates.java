package dev.detsim.fs.model;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Survey;
import dev.detsim.fs.model.UnsyncedChanges.DiskLoss;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the different states in which a power failure can leave a disk, without changing it. Many sequences of choices lead to the same
 * state. The states of each file are therefore listed on their own, and then combined.
 */
public final class CrashStates {
    /** The work that a complete list may take for each wanted state, in sectors and names that are looked at. */
    private static final long WORK_PER_STATE = 2_000;
    /** The number of random draws for each state of a sample. */
    private static final int DRAWS_PER_STATE = 8;
    private static final int WORK_PER_PREVIEW = 20;
    /** How often a power failure that looks for a torn write chooses again. */
    private static final int TEARING_TRIES = 128;

    private final Directory root;
    private final UnsyncedChanges changes;
    // The choices for each different state of a file, by its key and signature. The outer map is never iterated.
    private final Map<List<Integer>, Map<Long, List<Integer>>> ofFiles = new HashMap<>();
    private final Map<Long, List<Integer>> found = new LinkedHashMap<>();
    private long work;
    private int most;

    CrashStates(Directory root, UnsyncedChanges changes) {
        this.root = root;
        this.changes = changes;
    }

    /**
     * Returns the name of a random state. A torn write needs four choices to coincide, which would be too rare to test a checksum. With
     * {@code seeksTear}, it therefore chooses again until it tears a write.
     */
    public String choose(Chance first, boolean seeksTear, Chance retries) {
        var path = new ChoicePath();
        boolean isTorn = tears(path.recording(first));
        int tries = isTorn || changes.files().isEmpty() || !seeksTear ? 0 : TEARING_TRIES;
        for (int i = 0; i < tries; i++) {
            var other = new ChoicePath();
            if (tears(other.recording(retries))) {
                return ChoicePath.name(other.offsets());
            }
        }
        return ChoicePath.name(path.offsets());
    }

    private boolean tears(Chance chance) {
        DiskLoss disk = changes.drawDisk(chance);
        boolean tears = false;
        for (int i = 0; i < changes.files().size(); i++) {
            tears |= changes.drawFile(i, disk, chance).tearsAWrite();
        }
        return tears;
    }

    /**
     * Lists the states that differ from one.
     *
     * @param wanted the maximum number of states, with that one; 0 for no list
     * @param sample gives the choices for a sample, if there are more states than that
     */
    public Survey.PowerFailure survey(String state, int wanted, Chance sample) {
        if (wanted == 0) {
            return new Survey.PowerFailure(state, List.of(), true);
        }
        most = wanted;
        long own = draw(ChoicePath.named(state));
        work = WORK_PER_STATE * wanted;
        boolean isComplete = listAll();
        if (!isComplete) {
            found.clear();
            found.put(own, List.of());
            sample(sample);
        }
        found.remove(own);
        return new Survey.PowerFailure(state, found.values().stream().map(ChoicePath::name).toList(), isComplete);
    }

    /** Makes all choices of a power failure, and returns the signature of its state. */
    private long draw(Chance chance) {
        DiskLoss disk = changes.drawDisk(chance);
        var names = new NamesPreview(root, disk.undone());
        long signature = names.signature();
        for (int i = 0; i < changes.files().size(); i++) {
            LostBytes loss = changes.drawFile(i, disk, chance);
            RegularFile file = changes.files().get(i);
            signature = combine(signature, names.has(file) ? file.unsynced().signature(loss) : 0);
        }
        return signature;
    }

    private static long combine(long signature, long ofFile) {
        return Draws.mix(signature + 1) + ofFile;
    }

    /** The sample has the state that loses the most, and then random ones. A kill already stands for the state that loses nothing. */
    private void sample(Chance random) {
        for (long i = 0; found.size() < most && i < (long) DRAWS_PER_STATE * most; i++) {
            var path = new ChoicePath();
            found.putIfAbsent(draw(path.recording(i == 0 ? (low, _) -> low : random)), path.offsets());
        }
    }

    private boolean listAll() {
        var path = new ChoicePath();
        do {
            DiskLoss disk = changes.drawDisk(path);
            var names = new NamesPreview(root, disk.undone());
            work -= WORK_PER_PREVIEW;
            Map<Long, List<Integer>> states = Map.of(names.signature(), path.offsets());
            for (int i = 0; i < changes.files().size() && work >= 0; i++) {
                states = extended(states, statesOf(i, disk, names.has(changes.files().get(i))));
            }
            states.forEach(found::putIfAbsent);
            if (work < 0 || found.size() > most) {
                return false;
            }
        } while (path.next());
        return true;
    }

    private Map<Long, List<Integer>> extended(Map<Long, List<Integer>> states, Map<Long, List<Integer>> ofFile) {
        long count = (long) states.size() * ofFile.size();
        work = count > most ? -1 : work - count;
        Map<Long, List<Integer>> all = new LinkedHashMap<>();
        if (work >= 0) {
            states.forEach((signature, before) -> ofFile.forEach((own, offsets) -> all.put(combine(signature, own),
                    Stream.concat(before.stream(), offsets.stream()).toList())));
        }
        return all;
    }

    /** A file without a name has only one state that matters. */
    private Map<Long, List<Integer>> statesOf(int index, DiskLoss disk, boolean isReachable) {
        var path = new ChoicePath();
        if (!isReachable) {
            changes.drawFile(index, disk, path);
            return Map.of(0L, path.offsets());
        }
        return ofFiles.computeIfAbsent(changes.fileKey(index, disk), _ -> {
            Map<Long, List<Integer>> states = new LinkedHashMap<>();
            do {
                LostBytes loss = changes.drawFile(index, disk, path);
                states.computeIfAbsent(changes.files().get(index).unsynced().signature(loss), _ -> path.offsets());
                work -= loss.cost();
            } while (work >= 0 && states.size() <= most && path.next());
            return states;
        });
    }
}
