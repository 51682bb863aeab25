package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.search.CallSiteFaults.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the next case of a search by call site. Each call stack gets its first case before any gets its second. A case that resembles one
 * that has failed goes last. The choices depend only on the runs that were added, and on their order.
 */
final class CallSiteAgenda {
    /** Maximum number of calls that are kept for one call stack. */
    private static final int MOST_STARTS = 24;
    /** After its first case, a call that changes something gets this many cases for each case of another call. */
    private static final int EFFECT_WEIGHT = 4;
    private static final Set<SystemCall> WITHOUT_EFFECT =
            EnumSet.of(SystemCall.RECEIVE, SystemCall.OTHER_NETWORK, SystemCall.OPEN,
                    SystemCall.READ, SystemCall.DEVICE_WRITE, SystemCall.OTHER_DISK);

    private final int shard;
    private final int shards;
    private final Draws draws;
    private final Map<Long, Site> sites = new LinkedHashMap<>();
    private final Map<SystemCall, Integer> triesByCall = new EnumMap<>(SystemCall.class);
    private final Set<String> symptoms = new HashSet<>();
    /** The outcomes of each action at each kind of system call. */
    private final Map<List<Object>, Outcomes> outcomes = new HashMap<>();

    /**
     * A run whose calls are starting points.
     *
     * @param depth the number of faults that the search has placed in it
     */
    record Origin(RunPlan plan, int depth, boolean hasFailed) {
    }

    /**
     * A plan with one more fault than its origin.
     *
     * @param steps  its faults, in words
     * @param site   the ID of the call stack
     * @param action the name of the fault
     */
    record Case(RunPlan plan, List<String> steps, int depth, long site, String action) {
    }

    /** A call in the run of an origin, with the faults before it. */
    private static final class Start {
        final Origin origin;
        final List<Disturbance> faults;
        final CallSurvey.Sample sample;
        final List<Action> untried;
        int tries;

        Start(Origin origin, CallSurvey survey, SystemCall call, CallSurvey.Sample sample) {
            this.origin = origin;
            this.sample = sample;
            faults = survey.faults().subList(0, sample.faultsBefore());
            untried = new ArrayList<>(new CallSiteFaults(call, sample).actions());
        }
    }

    private static final class Site {
        final long id;
        final SystemCall call;
        final List<Start> starts = new ArrayList<>();
        final Map<String, Integer> triesByAction = new HashMap<>();
        /** The actions that have caused a failure here. */
        final Set<String> triggers = new HashSet<>();
        long visits;
        int offers;
        int tries;

        Site(long id, SystemCall call, int tries) {
            this.id = id;
            this.call = call;
            this.tries = tries;
        }

        int weight() {
            return WITHOUT_EFFECT.contains(call) ? 1 : EFFECT_WEIGHT;
        }
    }

    private static final class Outcomes {
        int tries;
        int failures;
    }

    private record Choice(Site site, Start start, Action action, String noun) {
    }

    /** Creates the agenda of one of so many shards. Each call stack gets its first case in one of them. */
    CallSiteAgenda(long key, int shard, int shards) {
        this.shard = shard;
        this.shards = shards;
        draws = new Draws(key, "call sites " + shard);
    }

    private boolean owns(long site) {
        return Math.floorMod(site, shards) == shard;
    }

    /** Adds the run without faults, which all shards have. */
    void addBase(Origin origin, RunResult run) {
        var survey = surveyOf(run);
        add(origin, run, survey.sites().stream().filter(site -> owns(site.id())).toList(), true);
    }

    /** Adds a run with random faults. */
    void addSeed(Origin origin, RunResult run) {
        add(origin, run, surveyOf(run).sites(), true);
    }

    /** Adds the run of a case. Its calls become starting points if it has reached a new call stack or a new symptom. */
    void addCase(Case tried, RunResult run, boolean hasFailed) {
        Site site = requireNonNull(sites.get(tried.site));
        var record = outcomesOf(site, tried.action);
        record.tries++;
        if (hasFailed) {
            record.failures++;
            site.triggers.add(tried.action);
        }
        add(new Origin(tried.plan, tried.depth, hasFailed), run, surveyOf(run).sites(), false);
    }

    private static CallSurvey surveyOf(RunResult run) {
        return run.recording().evidence().survey().callSites();
    }

    private Outcomes outcomesOf(Site site, String action) {
        return outcomes.computeIfAbsent(List.of(site.call, action), _ -> new Outcomes());
    }

    private void add(Origin origin, RunResult run, List<CallSurvey.CallSite> reached, boolean isAlwaysOrigin) {
        boolean isNew = symptoms.addAll(run.recording().symptoms().all().stream().map(Symptom::form).toList());
        isNew |= reached.stream().anyMatch(site -> !sites.containsKey(site.id()));
        for (var found : reached) {
            Site site = sites.computeIfAbsent(found.id(), id -> new Site(id, found.call(), owns(id) ? 0 : 1));
            site.visits += found.visits();
            if (isNew || isAlwaysOrigin) {
                found.samples().forEach(sample -> offer(site, () -> new Start(origin, surveyOf(run), site.call, sample),
                        origin.hasFailed));
            }
        }
    }

    /** Keeps a uniform sample of the calls. The call of a failing run never replaces another, and is the first to be replaced. */
    private void offer(Site site, Supplier<Start> start, boolean hasFailed) {
        if (site.starts.size() < MOST_STARTS) {
            site.starts.add(start.get());
        } else if (!hasFailed) {
            int index = IntStream.range(0, MOST_STARTS).filter(i -> site.starts.get(i).origin.hasFailed).findFirst()
                    .orElseGet(() -> draws.below(MOST_STARTS + ++site.offers));
            if (index < MOST_STARTS) {
                site.starts.set(index, start.get());
            }
        }
    }

    /** Removes the next case from the agenda. */
    Optional<Case> next() {
        var inOrder =
                sites.values().stream()
                        .sorted(Comparator.<Site>comparingDouble(site -> (double) site.tries / site.weight())
                                .thenComparingInt(site -> -site.weight())
                                .thenComparingInt(site -> triesByCall.getOrDefault(site.call, 0))
                                .thenComparingLong(site -> site.visits))
                        .toList();
        return Stream.of(false, true).flatMap(isLast -> inOrder.stream().flatMap(site -> best(site, isLast).stream()))
                .findFirst().map(this::take);
    }

    /** Takes turns among the actions, and among the calls. Fewer earlier faults give a simpler plan, and a later call has more state to break. */
    private Optional<Choice> best(Site site, boolean allowsKnown) {
        return site.starts.stream()
                .flatMap(start -> start.untried.stream().map(action -> new Choice(site, start, action, action.noun())))
                .filter(choice -> allowsKnown || !resemblesFailure(choice))
                .min(Comparator.<Choice>comparingInt(choice -> site.triesByAction.getOrDefault(choice.noun, 0))
                        .thenComparingInt(choice -> choice.start.tries)
                        .thenComparingInt(choice -> choice.start.faults.size())
                        .thenComparingInt(choice -> -choice.start.sample.target().first()));
    }

    /** An action that has failed in more than half of its cases at a kind of call probably hits one bug everywhere. */
    private boolean resemblesFailure(Choice choice) {
        var record = outcomesOf(choice.site, choice.noun);
        return choice.start.origin.hasFailed || choice.site.triggers.contains(choice.noun)
                || (record.failures > 1 && 2 * record.failures > record.tries);
    }

    private Case take(Choice choice) {
        Start start = choice.start;
        start.untried.remove(choice.action);
        start.tries++;
        choice.site.tries++;
        triesByCall.merge(choice.site.call, 1, Integer::sum);
        boolean isRepeat = choice.site.triesByAction.merge(choice.noun, 1, Integer::sum) > 1;
        var faults = Stream.concat(start.faults.stream().map(FaultEvent.class::cast),
                CallSiteFaults
                        .faults(choice.action, start.sample, isRepeat ? Optional.of(draws.unit()) : Optional.empty())
                        .stream())
                .toList();
        var before = start.faults.isEmpty() ? List.<String>of()
                : List.of(Figures.count(start.faults.size(), "earlier fault"));
        return new Case(CaseRuns.withFaults(start.origin.plan, faults),
                Stream.concat(before.stream(), Stream.of(choice.action.location())).toList(), start.origin.depth + 1,
                choice.site.id, choice.noun);
    }

    /** Returns the number of cases that are left. */
    long size() {
        return sites.values().stream().flatMap(site -> site.starts.stream()).mapToLong(start -> start.untried.size())
                .sum();
    }
}
