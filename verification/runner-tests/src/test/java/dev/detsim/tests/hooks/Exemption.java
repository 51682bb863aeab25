package dev.detsim.tests.hooks;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A line of {@code exemptions.txt}, which describes the format. */
record Exemption(boolean needsCarrier, int count, String prefix) {
    static Exemption parse(String line) {
        String[] columns = line.split(" +", 3);
        if (columns.length < 3 || !List.of("carrier", "exempt").contains(columns[0])) {
            throw new IllegalArgumentException("[" + line + "]: expected carrier or exempt, a count, and a prefix");
        }
        return new Exemption(columns[0].equals("carrier"), Integer.parseInt(columns[1]), columns[2]);
    }

    /** Returns a line for everything that has not run and is not exempt, and for each exemption whose count is out of date. */
    static List<String> violations(List<Exemption> exemptions, List<Execution> executions) {
        List<String> violations = new ArrayList<>();
        for (Execution execution : executions) {
            if (!execution.isInside() && exemptions.stream().noneMatch(exemption -> exemption.excuses(execution))) {
                violations
                        .add((execution.isOnCarrier() ? "only on a carrier: " : "never executed: ") + execution.name());
            }
        }
        for (Exemption exemption : exemptions) {
            long matches = executions.stream().filter(exemption::matches).count();
            if (matches != exemption.count) {
                violations.add("[" + exemption.prefix + "] matches " + matches + " names, not " + exemption.count);
            }
        }
        return violations;
    }

    private boolean matches(Execution execution) {
        return execution.name().matches(Pattern.quote(prefix).replace("*", "\\E.*\\Q") + ".*");
    }

    private boolean excuses(Execution execution) {
        return matches(execution) && (!needsCarrier || execution.isOnCarrier());
    }
}
