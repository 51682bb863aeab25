package dev.detsim.servers.events;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.effect.SideEffect.Trait;
import dev.detsim.servers.common.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Turns the commands of one Redis client into side effects. */
final class RedisEffects implements Observer {
    private static final Pattern SENDS = Pattern.compile("[LR]PUSHX?|XADD|S?PUBLISH");
    private static final Pattern ADDS = Pattern.compile("[HZ]?(INCR|DECR)\\w*|APPEND");
    private static final Pattern SETS =
            Pattern.compile("H?M?SET(NX)?|GETSET|SET(BIT|RANGE)|LSET|(S|Z|PF|GEO)ADD|SMOVE");
    private static final Pattern EXPIRES = Pattern.compile("[PH]?SETEX|H?P?EXPIRE(AT)?");
    private static final Pattern DELETES = Pattern.compile("(GET|H|X)?DEL|UNLINK|[SZL]REM\\w*|[LX]TRIM|XACK");
    /** Scripts, the commands of modules, and those that write to another key than their first. */
    private static final Pattern OPAQUE =
            Pattern.compile("EVAL(SHA)?|FCALL|\\w+\\.\\w+|\\w+STORE|RENAME(NX)?|COPY|B?LMOVE|B?RPOPLPUSH");

    private final List<Runnable> queued = new ArrayList<>();
    private Consumer<SideEffect> effects = effect -> {};

    /** Sets the consumer for the effects of the commands that are answered from now on. */
    void reportTo(Consumer<SideEffect> consumer) {
        effects = consumer;
    }

    @Override
    public void event(Event event) {
        // Events are for reports.
    }

    @Override
    public void answered(RespValue command, RespValue reply) {
        String name = command.word(0);
        boolean isRefused = reply.type() == '-' || (reply.type() == '_' && name.matches("SET|EXEC"))
                || (name.endsWith("NX") && reply.text().equals("0"));
        if (name.matches("EXEC|DISCARD")) {
            if (name.equals("EXEC") && !isRefused) {
                queued.forEach(Runnable::run);
            }
            queued.clear();
        } else if (!isRefused && command.items().size() > 1) {
            Consumer<SideEffect> consumer = effects;
            Runnable report = () -> effectOf(name, command).ifPresent(consumer);
            if (reply.type() == '+' && reply.text().equals("QUEUED")) {
                queued.add(report);
            } else {
                report.run();
            }
        }
    }

    /** A key that expires is a cache or a lock, and so is one with the prefix of Spring's caches. */
    private static Optional<SideEffect> effectOf(String name, RespValue command) {
        String key = SideEffect.withoutIds(command.items().get(1).text());
        if (OPAQUE.matcher(name).matches()) {
            return Optional.of(SideEffect.unknown("the command " + name));
        } else if (SENDS.matcher(name).matches()) {
            return Optional.of(SideEffect.of(SideEffect.Type.RECORD, "record for", key).withValues(command.words())
                    .withIf(true, Trait.REPEATABLE));
        } else if (DELETES.matcher(name).matches()) {
            return Optional.of(SideEffect.of(SideEffect.Type.KEY, "delete from key", key).withIf(true, Trait.OPTIONAL));
        }
        boolean adds = ADDS.matcher(name).matches();
        boolean expires = EXPIRES.matcher(name).matches() || (name.equals("SET")
                && IntStream.range(3, command.items().size()).anyMatch(at -> command.word(at).matches("[EP]X(AT)?")));
        return Optional.of(SideEffect.of(SideEffect.Type.KEY, "write to key", key).withValues(command.words())
                .withIf(!adds, Trait.REPEATABLE).withIf(expires || key.contains("::"), Trait.OPTIONAL))
                .filter(effect -> adds || expires || SETS.matcher(name).matches());
    }
}
