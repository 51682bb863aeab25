package dev.detsim.runner.session;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.finding.BaselineEntry;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.FailurePart;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.TestNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of the closing table that say what a baseline has excused, what it lacks, and what it no longer needs. */
final class BaselineRows {
    /** Maximum number of messages that are shown for one entry and one check. */
    private static final int MOST_MESSAGES = 5;

    private final Path file;
    private final Consumer<String> console;
    private final Map<String, SummaryRow> rows = new LinkedHashMap<>();
    /** The precise entries for what each outdated entry has excused. */
    private final Map<BaselineEntry, Set<EntryId>> replaced = new HashMap<>();

    BaselineRows(Path file, Consumer<String> console) {
        this.file = file;
        this.console = console;
    }

    void checkNames(Baseline baseline, ClassLoader loader) {
        var names = new TestNames(loader);
        var named = baseline.entries().stream().filter(entry -> entry.nameHash().isEmpty());
        named.map(BaselineEntry::method).distinct().forEach(test -> put(test, names.missing(test)
                .map(why -> new SummaryRow(Section.MISSING, EditedText.excerpt(test), 0,
                        "warning: it is in %s, but %s".formatted(file, EditedText.excerpt(why))))
                .orElseGet(() -> new SummaryRow(Section.PRESENT, test, 0, ""))));
    }

    void add(TestRecord record, Baseline baseline) {
        var outdated = record.known().stream()
                .collect(Collectors.groupingBy(KnownFailure::entry, LinkedHashMap::new, Collectors.toList()));
        outdated.values().removeIf(matches -> matches.stream().anyMatch(known -> known.replacements().isEmpty()));
        outdated.forEach((entry, matches) -> addReplacements(entry,
                BaselineEntry.broadest(matches.stream().flatMap(known -> known.replacements().stream()))));
        for (var check : Check.values()) {
            var runs = new LinkedHashMap<BaselineEntry, Long>();
            record.known(check).forEach((known, count) -> runs.merge(known.entry(), count, Long::sum));
            runs.forEach((entry, count) -> put(entry, new SummaryRow(Section.KNOWN, entry.toString(), 0,
                    share(count, record, check) + (outdated.containsKey(entry) ? "; outdated" : ""))));
            addMessages(record, check);
        }
        var missing = BaselineEntry.broadest(record.missing().stream().map(FailurePart::entry));
        // An entry whose failure has become worse is not stale.
        var failing = missing.stream().map(entry -> entry.id().orElseThrow().failure()).collect(Collectors.toSet());
        missing.forEach(entry -> put(entry.test() + entry.id(),
                new SummaryRow(Section.NEW_ENTRY, entry.line(), 0, "")));
        record.evidence().forEach((test, evidence) -> {
            if (evidence.isSwept() && record.runs(Check.SEEDS) > 1) {
                baseline.entriesFor(record.subject().nameOf(test, evidence.about())).stream()
                        .filter(entry -> entry.id().filter(id -> failing.contains(id.failure())).isEmpty()).forEach(
                                entry -> put(entry,
                                        new SummaryRow(Section.STALE, entry.toString(), 0,
                                                share(0, record, Check.SEEDS))));
            }
        });
    }

    private void addReplacements(BaselineEntry entry, List<BaselineEntry> replacements) {
        var ids = replaced.computeIfAbsent(entry, _ -> new HashSet<>());
        int before = ids.size();
        for (var precise : replacements) {
            ids.add(precise.id().orElseThrow());
            put(precise.test() + precise.id(), new SummaryRow(Section.REPLACEMENT, precise.line(), 0, ""));
        }
        if (before < 2 && ids.size() >= 2) {
            console.accept(
                    ("detsim: warning: the entry [%s] of %s covers several failures, so it can hide a new bug. Remove it, and add"
                            + " the entries that detsim then prints").formatted(entry, file));
        }
    }

    /** An entry excuses its assertion with any value, so only the reader can tell whether another value is another bug. */
    private void addMessages(TestRecord record, Check check) {
        var byEntry = new LinkedHashMap<BaselineEntry, Map<String, Long>>();
        record.known(check).forEach((known, count) -> known.messages().forEach(message -> byEntry
                .computeIfAbsent(known.entry(), _ -> new LinkedHashMap<>()).merge(message, count, Long::sum)));
        byEntry.forEach((entry, counts) -> {
            var texts = new ArrayList<>(counts.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed()).limit(MOST_MESSAGES)
                    .map(each -> share(each.getValue(), record, check) + "  " + Plain.text(each.getKey())).toList());
            if (counts.size() > MOST_MESSAGES) {
                texts.add("and " + Figures.count(counts.size() - MOST_MESSAGES, "other message"));
            }
            for (int index = 0; index < texts.size(); index++) {
                String rank = entry + " " + check + index;
                put(rank, new SummaryRow(Section.KNOWN_MESSAGE, rank, entry.test(), 0, texts.get(index)));
            }
        });
    }

    private static String share(long some, TestRecord record, Check check) {
        return RunSummary.share(Math.min(some, record.runs(check)), record, check);
    }

    private void put(Object key, SummaryRow row) {
        rows.putIfAbsent(row.section().toString() + key, row);
    }

    Stream<SummaryRow> rows() {
        return rows.values().stream()
                .filter(row -> row.section() != Section.STALE || !rows.containsKey(Section.KNOWN + row.subject()));
    }
}
