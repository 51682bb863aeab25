package dev.detsim.runner.search.exhaustive;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.search.exhaustive.CallSiteFaults.Action;
import dev.detsim.runner.search.exhaustive.CallSiteFaults.Form;
import dev.detsim.runner.search.exhaustive.SampledCalls.Start;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next case of a search by call site. A place is one kind of system call on one {@linkplain CallSurvey.CallSite#subject subject}.
 * The places take turns, and those that change files or accept connections begin. Within a place, the forms of faults take turns, then the call stacks, and then the
 * runs to start from. The choices depend only on the runs that were added,
 * and on their order.
 */
final class CallSiteAgenda {
    private final int shard;
    private final int shards;
    private final Draws draws;
    private final Map<Long, Site> sites = new HashMap<>(); // never iterated
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final Set<String> symptoms = new HashSet<>();
    /** The number of cases that have started after the faults of each origin. */
    private final IdentityHashMap<Origin, Integer> followUps = new IdentityHashMap<>();
    private final Backoff backoff = new Backoff();
    private @Nullable Origin base;

    /**
     * A plan with one more fault than its origin.
     *
     * @param site      the ID of the call stack
     * @param action    the name of the fault
     * @param relatives what it shares with the cases that would probably repeat its failure
     */
    record Case(RunPlan plan, CaseLabel label, long site, SystemCall call, String action, List<String> relatives) {
        boolean isRestart() {
            return call == SystemCall.END;
        }
    }

    private static final class Place {
        final String name;
        final List<Site> sites = new ArrayList<>();
        final Map<Form, Integer> byForm = new EnumMap<>(Form.class);
        /** Whether it comes early in each round. A failed change of a file, or a failed accept, outlasts its call. */
        final boolean begins;
        int cases;
        /** The number of its cases without an earlier fault. */
        int undisturbed;

        Place(String name, boolean begins) {
            this.name = name;
            this.begins = begins;
        }
    }

    private final class Site {
        final long id;
        final SystemCall call;
        final String subject;
        final Place place;
        final SampledCalls calls = new SampledCalls(draws);
        int cases;

        Site(CallSurvey.CallSite found) {
            id = found.id();
            call = found.call();
            subject = found.subject();
            place = places.computeIfAbsent(placeOf(found), name -> new Place(name,
                    call.changesFiles() || call == SystemCall.END || call == SystemCall.ACCEPT));
        }
    }

    private record Choice(Site site, Start start, Action action) {
        int triesOfForm() {
            return site.place.byForm.getOrDefault(action.form(), 0);
        }

        /** A restart only shows what the fault before it has done. */
        String trigger() {
            return site.call == SystemCall.END ? start.origin.label().triggers().getLast()
                    : action.form().type + " at " + site.subject;
        }

        /** The faults that a run has had before the call may be the real trigger. */
        List<String> relatives() {
            return start.faults.isEmpty() ? List.of(trigger()) : List.of(trigger(), start.origin.name());
        }
    }

    /** Creates the agenda of one of so many shards. Each place of the run without faults gets its first case in one of them. */
    CallSiteAgenda(long key, int shard, int shards) {
        this.shard = shard;
        this.shards = shards;
        draws = new Draws(key, "call sites " + shard);
    }

    /** Returns the name of the place to which a call stack belongs. The calls that cannot get an error, such as lookups, are all one place. */
    static String placeOf(CallSurvey.CallSite site) {
        if (site.call() == SystemCall.END) {
            return "restart after " + site.subject();
        }
        return site.call().errors().isEmpty() ? "other calls" : site.call().word() + " " + site.subject();
    }

    /** Adds the run without faults, which all shards have. */
    void addBase(Origin origin, RunResult run) {
        base = origin;
        var own = new ArrayList<CallSurvey.CallSite>();
        for (var found : surveyOf(run).sites()) {
            if (Math.floorMod(Draws.key(0, placeOf(found)), shards) == shard) {
                own.add(found);
            } else {
                siteOf(found).place.cases = 1;
            }
        }
        add(origin, run, own, true);
    }

    /** Adds a run with random faults. */
    void addSeed(Origin origin, RunResult run) {
        add(origin, run, surveyOf(run).sites(), true);
    }

    /** Adds the run of a case. Its calls become starting points if it has reached a new call stack or a new symptom. */
    void addCase(Case tried, RunResult run, boolean hasFailed) {
        var survey = surveyOf(run);
        var origin = new Origin(tried.plan, tried.label, hasFailed);
        Site site = requireNonNull(sites.get(tried.site));
        if (hasFailed) {
            postponeRelatives(tried);
        } else if (site.call.changesFiles() && survey.struck() == site.id) {
            // A process that has survived the fault may have in memory what its files lack. Only a restart shows that.
            survey.survivor()
                    .map(end -> new CallSurvey.CallSite(Draws.key(site.id, tried.action), site.place.name,
                            SystemCall.END, 1, List.of(end)))
                    .ifPresent(end -> siteOf(end).calls.offer(origin, survey, end));
        }
        add(origin, run, survey.sites(), false);
    }

    /** Makes the cases wait that would probably end as this one has. */
    void postponeRelatives(Case tried) {
        tried.relatives.forEach(backoff::postpone);
    }

    private Site siteOf(CallSurvey.CallSite found) {
        return sites.computeIfAbsent(found.id(), _ -> {
            var site = new Site(found);
            site.place.sites.add(site);
            return site;
        });
    }

    private static CallSurvey surveyOf(RunResult run) {
        return run.recording().evidence().survey().callSites();
    }

    private void add(Origin origin, RunResult run, List<CallSurvey.CallSite> reached, boolean isAlwaysOrigin) {
        boolean isNew = symptoms.addAll(run.recording().symptoms().all().stream().map(Symptom::form).toList());
        isNew |= reached.stream().anyMatch(site -> !sites.containsKey(site.id()));
        if (isNew || isAlwaysOrigin) {
            reached.forEach(found -> siteOf(found).calls.offer(origin, surveyOf(run), found));
        }
    }

    /** Removes the next case from the agenda. A case that has to wait comes only if no other is left. */
    Optional<Case> next() {
        var inOrder = places.values().stream()
                .sorted(Comparator.<Place>comparingInt(place -> place.cases).thenComparing(place -> !place.begins))
                .toList();
        return first(inOrder,
                choice -> !choice.start.origin.hasFailed() && choice.relatives().stream().noneMatch(backoff::isWaiting))
                .or(() -> first(inOrder, _ -> true));
    }

    private Optional<Case> first(List<Place> inOrder, Predicate<Choice> isDue) {
        return inOrder.stream().flatMap(place -> best(place, isDue).stream()).findFirst().map(this::take);
    }

    /**
     * Of equal starts, it takes the thread that has passed the most call sites, because that has the most state to break. A place's first case
     * then prefers the run without faults, so that it does not change with the seeds' random faults.
     */
    private Optional<Choice> best(Place place, Predicate<Choice> isDue) {
        return place.sites.stream()
                .flatMap(site -> site.calls.starts()
                        .flatMap(start -> start.untried.stream().map(action -> new Choice(site, start, action))))
                .filter(isDue)
                .min(Comparator.comparingInt(Choice::triesOfForm).thenComparing(choice -> choice.action.form())
                        .thenComparingInt(choice -> choice.site.cases).thenComparingInt(this::wear)
                        .thenComparingInt(choice -> -choice.start.sample.progress())
                        .thenComparing(choice -> place.cases > 0 || !isFromBase(choice.start))
                        .thenComparingLong(choice -> Draws.key(choice.start.tieBreak, choice.action.noun())));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isFromBase(Start start) {
        return start.origin == base;
    }

    /** A start with few earlier faults gives a simple plan, so it comes first until other cases have used it. */
    private int wear(Choice choice) {
        Start start = choice.start;
        return start.faults.isEmpty() ? choice.site.place.undisturbed
                : start.faults.size() + followUps.getOrDefault(start.origin, 0);
    }

    private Case take(Choice choice) {
        Start start = choice.start;
        Site site = choice.site;
        var duration = choice.triesOfForm() > 0 ? Optional.of(draws.unit()) : Optional.<Double>empty();
        start.untried.remove(choice.action);
        site.cases++;
        site.place.cases++;
        site.place.byForm.merge(choice.action.form(), 1, Integer::sum);
        if (start.faults.isEmpty()) {
            site.place.undisturbed++;
        } else {
            followUps.merge(start.origin, 1, Integer::sum);
        }
        backoff.advance();
        var faults = Stream.concat(start.faults.stream().map(FaultEvent.class::cast),
                CallSiteFaults.faults(choice.action, start.sample, duration).stream());
        return new Case(CaseRuns.withFaults(start.origin.plan(), faults.toList()), labelOf(choice), site.id, site.call,
                choice.action.noun(), choice.relatives());
    }

    private static CaseLabel labelOf(Choice choice) {
        Start start = choice.start;
        CaseLabel before = start.origin.label();
        var steps = new ArrayList<>(before.steps().isEmpty() && !start.faults.isEmpty()
                ? List.of(Figures.count(start.faults.size(), "random fault")) : before.steps());
        steps.add(choice.action.location());
        var triggers = new ArrayList<>(start.faults.isEmpty() && before.depth() == 0 ? List.of() : before.triggers());
        triggers.add(choice.trigger());
        String place = choice.action.form() + " " + choice.site.place.name;
        return new CaseLabel(steps, choice.site.call == SystemCall.END ? before.place() + ", then " + place : place,
                triggers);
    }

    /** Returns the number of cases that are left. */
    long size() {
        return sizeOf(allSites());
    }

    /** Returns the IDs of the call stacks at which only some calls get cases. */
    Set<Long> sampled() {
        return allSites().filter(site -> site.call != SystemCall.END && site.calls.isPartial())
                .map(site -> site.id).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns how many of the cases that are left are restarts. */
    long restarts() {
        return sizeOf(allSites().filter(site -> site.call == SystemCall.END));
    }

    private Stream<Site> allSites() {
        return places.values().stream().flatMap(place -> place.sites.stream());
    }

    private static long sizeOf(Stream<Site> sites) {
        return sites.flatMap(site -> site.calls.starts()).mapToLong(start -> start.untried.size()).sum();
    }
}
