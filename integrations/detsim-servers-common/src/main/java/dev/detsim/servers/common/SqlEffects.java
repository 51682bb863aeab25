package dev.detsim.servers.common;

import dev.detsim.core.effect.SideEffect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports the writes of one session when their transaction commits. */
public final class SqlEffects implements TransactionLog {
    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile("'[^']*+'|/\\*.*?\\*/");
    /** An assignment such as {@code stock = stock - 1}. A version or a number of attempts may grow with each repeat. */
    private static final Pattern RELATIVE = Pattern.compile(
            "\\b(?!\\w*(?:version|attempt|tries|retry))(\\w++) ?= ?\\(?(?:\\w++\\.)?\\1 ?[-+*|]");
    private static final Pattern UPSERT = Pattern.compile("\\bdo update\\b|\\bon duplicate key\\b");
    /** The statements that can change rows without naming a table, and the functions that do not. */
    private static final Pattern OPAQUE = Pattern.compile("(?:call|do|execute|copy \\S+.* from stdin|load)\\b.*"
            + "|select (?:\\* from )?(?!pg_|\\w*val\\(|current_|last_|now|version|set_config|exists|cast|coalesce)"
            + "[\\w.]++\\((?!.* from ).*");
    private static final Pattern SAVEPOINT = Pattern.compile("(savepoint|rollback to(?: savepoint)?) (\\S+)");

    private final List<Runnable> uncommitted = new ArrayList<>();
    /** The number of uncommitted writes at each savepoint. */
    private final Map<String, Integer> savepoints = new HashMap<>(); // never iterated
    private Consumer<SideEffect> effects = effect -> {};
    private boolean hasFailed;

    /** Creates the observer of a session. */
    public SqlEffects() {
    }

    /** Sets the consumer for the effects of the statements that finish from now on. */
    public void reportTo(Consumer<SideEffect> consumer) {
        effects = consumer;
    }

    @Override
    public void add(SqlStatement statement) {
        String code = LITERAL_OR_COMMENT.matcher(statement.source.replaceAll("\\s+", " ")).replaceAll("")
                .replaceAll("[\"`]", "").strip()
                .toLowerCase(Locale.ROOT);
        Matcher savepoint = SAVEPOINT.matcher(code);
        hasFailed = statement.outcome().startsWith("ERROR");
        if (hasFailed) {
            return;
        }
        Consumer<SideEffect> consumer = effects;
        effectsOf(statement, code).forEach(effect -> uncommitted.add(() -> consumer.accept(effect)));
        if (savepoint.matches() && savepoint.group(1).equals("savepoint")) {
            savepoints.put(savepoint.group(2), uncommitted.size());
        } else if (statement.outcome().equals("ROLLBACK")) {
            int kept = savepoint.matches() ? savepoints.getOrDefault(savepoint.group(2), 0) : 0;
            uncommitted.subList(Math.min(kept, uncommitted.size()), uncommitted.size()).clear();
        } else if (statement.outcome().equals("COMMIT")) {
            end();
        }
    }

    private static List<SideEffect> effectsOf(SqlStatement statement, String code) {
        List<MatchResult> writes = SqlStatement.WRITE.matcher(code).results().toList();
        if (writes.isEmpty()) {
            return statement.hasChangedRows() || OPAQUE.matcher(code).matches()
                    ? List.of(SideEffect.unknown("the statement " + code.replaceFirst("(?<=.{60}).*|\\(.*", "")))
                    : List.of();
        }
        return writes.stream().filter(write -> statement.affectedRows() > 0).map(write -> {
            String verb = code.substring(write.start(), write.start(1) - 1);
            boolean addsRows = verb.equals("insert into") && !UPSERT.matcher(code).find();
            return SideEffect.of(SideEffect.Type.TABLE, verb, write.group(1))
                    .times((int) Math.min(statement.affectedRows(), 1_000_000)).withValues(statement.sql())
                    .withIf(!addsRows && !RELATIVE.matcher(code).find(), SideEffect.Trait.REPEATABLE);
        }).toList();
    }

    @Override
    public Optional<String> end() {
        if (!hasFailed) {
            uncommitted.forEach(Runnable::run);
        }
        uncommitted.clear();
        savepoints.clear();
        return Optional.empty();
    }
}
