package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.FailureProfile;
import dev.detsim.runner.finding.SymptomText;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failing cases of a search by call site that one bug explains. In doubt they form several groups, because a wrong merge hides a bug.
 *
 * <p>The first of these rules that applies gives the cause of a failure:
 *
 * <ol>
 * <li>An uncaught exception, a deadlock or a {@code SymptomError} is its own cause.
 * <li>Lost or inconsistent data has its symptom and its trigger.
 * <li>An assertion of the test, while a server is out of service, has the assertion and the reason in that server.
 * <li>Any other failure while a server is out of service has that reason, with the five innermost methods of its exception. A timeout or a silent exit is
 * no reason.
 * <li>If a server has logged an error after which most runs fail, the failure has its symptom and the first such error. An injected error does not tell two
 * logged errors apart, but any other exception does.
 * <li>Any other failure has its symptom and its trigger.
 * </ol>
 *
 * @param members the simplest case, followed by the others in the order of the search
 */
record CaseGroup(String description, List<FailingCases> members) {
    /** A case with several causes or faults is harder to read. */
    private static final Comparator<Blamed> SIMPLEST = Comparator
            .comparing((Blamed each) -> each.failed.profile().causes().size() > 1)
            .thenComparingInt(each -> each.failed.faults());

    /** A possible cause of a failure. Its ID is equal for the failures that share it. */
    private record Suspect(String id, String description) {
    }

    private record Blamed(FailingCases failed, Suspect cause) {
    }

    /**
     * Groups the failing cases of a search, given in its order. The worst group comes first.
     *
     * @param passing the number of simple passing runs in which servers have logged each error
     */
    static List<CaseGroup> of(List<FailingCases> failed, Map<String, Long> passing) {
        Set<String> fatal = mostlyFatal(failed, passing);
        Set<String> alone = failed.stream().map(each -> suspects(each, fatal)).filter(suspects -> suspects.size() == 1)
                .map(suspects -> suspects.getFirst().id).collect(Collectors.toSet());
        return failed.stream().map(each -> blame(each, suspects(each, fatal), alone))
                .collect(Collectors.groupingBy(each -> each.cause.id, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .map(CaseGroup::simplestFirst).sorted(Comparator.comparing(CaseGroup::severity)).toList();
    }

    /** Returns the logged errors after which more than two {@linkplain CaseLabel#isSimple simple} runs of three fail. */
    private static Set<String> mostlyFatal(List<FailingCases> failed, Map<String, Long> passing) {
        var failing = new HashMap<String, Long>();
        failed.stream().filter(each -> each.label().isSimple()).forEach(
                each -> each.profile().errors().forEach(error -> failing.merge(error.id(), each.cases(), Long::sum)));
        return failing.entrySet().stream()
                .filter(error -> error.getValue() > 2 * passing.getOrDefault(error.getKey(), 0L))
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** Returns the causes that a failure can have, the earliest first. */
    private static List<Suspect> suspects(FailingCases failed, Set<String> fatal) {
        FailureProfile profile = failed.profile();
        return switch (profile.basis()) {
            case SERVER -> profile.causes().stream()
                    .map(cause -> new Suspect(cause.id(), SymptomText.cause(cause.symptom()))).toList();
            case FAILURE -> List.of(new Suspect(profile.symptom(), symptomOf(failed)));
            case TRIGGER -> profile.errors().stream().filter(error -> fatal.contains(error.id())).findFirst()
                    .map(error -> List.of(new Suspect(profile.symptom() + " with " + error.id(),
                            SymptomText.logged(error.symptom()))))
                    .orElseGet(() -> triggersOf(failed));
        };
    }

    private static List<Suspect> triggersOf(FailingCases failed) {
        List<String> triggers = failed.label().triggers().stream().distinct().toList();
        if (triggers.isEmpty()) {
            return List.of(new Suspect(failed.profile().symptom(), "without a fault: " + symptomOf(failed)));
        }
        String description =
                "after %s, with no known cause: %s".formatted(String.join(", then ", triggers), symptomOf(failed));
        return triggers.stream()
                .map(trigger -> new Suspect(failed.profile().symptom() + " after " + trigger, description)).toList();
    }

    private static String symptomOf(FailingCases failed) {
        return failed.symptom().replaceFirst("^java\\.lang\\.AssertionError: ", "");
    }

    /** Each server that is down shows a bug, so one without a group counts first. Of several faults, one that is enough by itself counts first. */
    private static Blamed blame(FailingCases failed, List<Suspect> suspects, Set<String> alone) {
        boolean prefersKnown = failed.profile().basis() == FailureProfile.Basis.TRIGGER;
        return new Blamed(failed,
                suspects.stream().filter(suspect -> alone.contains(suspect.id) == prefersKnown).findFirst()
                        .orElse(suspects.getFirst()));
    }

    private static CaseGroup simplestFirst(List<Blamed> inOrder) {
        Blamed simplest = Collections.min(inOrder, SIMPLEST);
        return new CaseGroup(simplest.cause.description,
                Stream.concat(Stream.of(simplest),
                        inOrder.stream().filter(each -> each.failed.order() != simplest.failed.order()))
                        .map(Blamed::failed).toList());
    }

    private FailureProfile.Severity severity() {
        return members.getFirst().profile().severity();
    }

    /** Returns its severity, its size and its cause in one line. */
    String line() {
        return "%s, %s: %s".formatted(severity(), Figures.count(FailingCases.total(members), "run"), description);
    }
}
