package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.Symptom;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The first occurrence and the count of each form, for the whole run and for the current test. Its size is bounded. */
final class SymptomTable {
    /** Maximum number of forms of each type, so that warnings cannot push out errors. */
    static final int MOST_FORMS = 200;
    /** Maximum number of forms that begin with the same words. Any further ones probably differ only in a value, and share a form. */
    static final int MOST_VARIANTS = 12;
    private static final int WORDS_OF_STEM = 4;
    /** Maximum length of a message, in characters. */
    private static final int MOST_CHARACTERS = 4_000;

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Integer> variants = new TreeMap<>();
    private final Map<Symptom.Type, Integer> forms = new EnumMap<>(Symptom.Type.class);
    /** Numbers the tests, and the times between them. */
    private int period;
    private boolean isInTest;

    private static final class Entry {
        Symptom first;
        long count;
        /** The first occurrence outside the tests that have ended, or null. */
        @Nullable
        Symptom recent;
        long recentCount;
        int recentPeriod;

        Entry(Symptom first) {
            this.first = first;
        }
    }

    static String bounded(String text) {
        return text.length() <= MOST_CHARACTERS ? text : text.substring(0, MOST_CHARACTERS) + " …";
    }

    /** Adds an occurrence, and returns whether it is the first of its form in the current test. */
    boolean add(Symptom occurrence) {
        Entry entry = entries.get(occurrence.form());
        if (entry == null) {
            String form = admitted(occurrence);
            entry = entries.computeIfAbsent(form, _ -> new Entry(withForm(occurrence, form)));
        }
        boolean isFirst = entry.recent == null;
        if (isFirst || entry.recentCount == 0) {
            entry.recent = withForm(occurrence, entry.first.form());
            entry.first = entry.count == 0 ? entry.recent : entry.first;
            entry.recentCount = 0;
            entry.recentPeriod = period;
        }
        entry.count++;
        entry.recentCount++;
        return isFirst;
    }

    /** Takes back the latest occurrence of a form, which has turned out to be the beginning of another one. */
    void retract(String form) {
        Entry entry = entries.get(form);
        if (entry != null && entry.recentCount > 0) {
            entry.count--;
            entry.recentCount--;
        }
    }

    private static Symptom withForm(Symptom symptom, String form) {
        return new Symptom(symptom.type(), form, symptom.message(), symptom.thrown(), symptom.first(), 1);
    }

    /** Returns the form under which a new symptom is counted. */
    private String admitted(Symptom symptom) {
        String stem = Stream.of(symptom.form().split(" ", WORDS_OF_STEM + 1)).limit(WORDS_OF_STEM)
                .collect(Collectors.joining(" "))
                + symptom.thrown().map(thrown -> " " + thrown.type() + " " + thrown.method()).orElse("");
        if (variants.getOrDefault(stem, 0) >= MOST_VARIANTS) {
            return stem + " …";
        } else if (forms.getOrDefault(symptom.type(), 0) >= MOST_FORMS) {
            return symptom.type() + " …";
        }
        forms.merge(symptom.type(), 1, Integer::sum);
        variants.merge(stem, 1, Integer::sum);
        return symptom.form();
    }

    void testStarts() {
        isInTest = true;
        period++;
    }

    /** Leaves what the test has shown first out of the symptoms of later tests. */
    void testEnds() {
        isInTest = false;
        entries.values().stream().filter(entry -> entry.recentPeriod == period).forEach(entry -> entry.recent = null);
        period++;
    }

    /** Returns the symptoms of the whole run. */
    List<Symptom> all() {
        return inOrder(entries.values().stream().map(entry -> entry.first.times(entry.count)));
    }

    /** Returns the symptoms without those of earlier tests, if a test is running. */
    List<Symptom> recent() {
        return !isInTest ? all() : inOrder(entries.values().stream()
                .flatMap(entry -> Stream.ofNullable(entry.recent).map(own -> own.times(entry.recentCount))));
    }

    private static List<Symptom> inOrder(Stream<Symptom> symptoms) {
        return symptoms.filter(symptom -> symptom.count() > 0)
                .sorted(Comparator.comparingLong(symptom -> symptom.first().step())).toList();
    }
}
