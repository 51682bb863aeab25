package dev.detsim.servers.common;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.sql.SqlCommand;
import dev.detsim.core.sql.SqlWrite;
import dev.detsim.core.sql.TransactionControl;
import dev.detsim.servers.common.SqlStatement.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the writes of one session when their transaction commits. */
public final class SqlEffects implements TransactionLog {
    private static final int MOST_ROWS = 1_000_000;

    private final PreparedTransactions prepared;
    private final List<Runnable> uncommitted = new ArrayList<>();
    private final List<Savepoint> savepoints = new ArrayList<>();
    private Consumer<SideEffect> effects = effect -> {};
    private boolean hasFailed;

    /** A savepoint, with the number of uncommitted writes before it. */
    private record Savepoint(String name, int writes) {
    }

    /** Creates the observer of a session. */
    public SqlEffects(PreparedTransactions prepared) {
        this.prepared = prepared;
    }

    /** Sets the consumer for the effects of the statements that the client sends from now on. */
    public void reportTo(Consumer<SideEffect> consumer) {
        effects = consumer;
    }

    /** Notes that the client has sent a statement. */
    public void submitted(SqlStatement statement) {
        statement.effects = effects;
    }

    /** Notes that the client has sent a request that is no SQL, and that may change rows. */
    public void submittedUnknown(String description) {
        effects.accept(SideEffect.unknown(description));
    }

    @Override
    public void add(SqlStatement statement) {
        hasFailed = statement.outcome().startsWith("ERROR");
        for (Result result : statement.takeResults()) {
            effectsOf(statement, result).forEach(effect -> uncommitted.add(() -> statement.effects.accept(effect)));
            follow(result, statement.effects);
            if (result.isCommitted()) {
                commit();
            }
        }
        // A procedure or a block can commit some rows before it fails.
        if (hasFailed) {
            statement.currentCommand().unknown().forEach(part -> statement.effects.accept(unknown(part)));
        }
    }

    private static SideEffect unknown(String part) {
        return SideEffect.unknown("the statement " + part);
    }

    private static List<SideEffect> effectsOf(SqlStatement statement, Result result) {
        SqlCommand command = result.command();
        var found = new ArrayList<>(command.unknown().stream().map(SqlEffects::unknown).toList());
        if (command.writes().isEmpty() && found.isEmpty() && result.changedRows() > 0) {
            found.add(unknown(command.verb()));
        }
        for (SqlWrite write : statement.writesOf(result)) {
            var effect = SideEffect.of(SideEffect.Type.TABLE, write.action(), write.table());
            if (!write.isCounted()) {
                found.add(SideEffect.unknown(effect.kind() + " in a WITH clause"));
            } else if (result.affectedRows() > 0) {
                found.add(effect.times((int) Math.min(result.affectedRows(), MOST_ROWS))
                        .withValues(statement.wholeText(result))
                        .withIf(write.repeat() != SqlWrite.Repeat.HARMFUL, SideEffect.Trait.REPEATABLE));
                if (write.repeat() == SqlWrite.Repeat.UNKNOWN) {
                    found.add(SideEffect.unknown("the repeat of " + effect.kind()));
                }
            }
        }
        return found;
    }

    private void follow(Result result, Consumer<SideEffect> consumer) {
        TransactionControl control = result.command().control();
        // PostgreSQL answers the commit or the preparation of a failed transaction with a rollback.
        boolean isRefused = result.tag().equals("ROLLBACK");
        switch (control.type()) {
            case NONE -> {
            }
            case COMMIT -> {
                if (!isRefused) {
                    commit();
                } else if (!uncommitted.isEmpty()) {
                    consumer.accept(SideEffect.of(SideEffect.Type.SILENT_ROLLBACK, "commit", ""));
                }
                discard();
            }
            case PREPARE -> {
                if (!isRefused) {
                    prepared.add(control.name(), uncommitted);
                }
                discard();
            }
            case ROLLBACK -> discard();
            case COMMIT_PREPARED ->
                prepared.remove(control.name()).ifPresentOrElse(writes -> writes.forEach(Runnable::run),
                        () -> consumer.accept(SideEffect.unknown("the commit of an unknown prepared transaction")));
            case ROLLBACK_PREPARED -> {
                prepared.remove(control.name());
                discard();
            }
            case SAVEPOINT -> savepoints.add(new Savepoint(control.name(), uncommitted.size()));
            case RELEASE_SAVEPOINT ->
                returnTo(control.name()).ifPresent(own -> savepoints.remove(savepoints.size() - 1));
            case ROLLBACK_TO_SAVEPOINT ->
                uncommitted.subList(returnTo(control.name()).map(Savepoint::writes).orElse(0), uncommitted.size())
                        .clear();
        }
    }

    /** Drops the savepoints after the latest one with a name, and returns that one. */
    private Optional<Savepoint> returnTo(String name) {
        for (int last = savepoints.size() - 1; last >= 0; last--) {
            if (savepoints.get(last).name.equals(name)) {
                return Optional.of(savepoints.get(last));
            }
            savepoints.remove(last);
        }
        return Optional.empty();
    }

    private void commit() {
        uncommitted.forEach(Runnable::run);
        discard();
    }

    private void discard() {
        uncommitted.clear();
        savepoints.clear();
    }

    @Override
    public Optional<String> end() {
        if (!hasFailed) {
            commit();
        }
        discard();
        return Optional.empty();
    }
}
