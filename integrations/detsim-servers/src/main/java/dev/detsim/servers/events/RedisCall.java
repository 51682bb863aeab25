package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.effect.SideEffect.Trait;
import dev.detsim.core.effect.WireText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A command of Redis that has run, with its reply. */
record RedisCall(RespValue command, RespValue reply) {
    /** The text before the binary part of a key. */
    private static final Pattern PREFIX = Pattern.compile("[ -~]*:");
    /** The name of all binary keys without such a prefix. */
    private static final String BINARY = "* bytes";

    private String name() {
        return command.word(0);
    }

    /** Returns what it has changed. */
    List<SideEffect> effects() {
        RedisCommands type = RedisCommands.of(name());
        if (type == RedisCommands.UNKNOWN) {
            // A script can fail after some of its writes.
            return List.of(SideEffect.unknown("the command " + name()));
        } else if (type == RedisCommands.NO_WRITE || isRefused(type)) {
            return List.of();
        }
        return parts(type).map(part -> effectOn(nameOf(part.get(0).bytes()), type).withValues(name() + " "
                + part.stream().map(item -> WireText.of(item.bytes())).collect(Collectors.joining(" "))))
                .flatMap(effect -> !effect.resource().equals(BINARY) ? Stream.of(effect)
                        : Stream.of(effect, SideEffect.unknown("the binary key of the command " + name())))
                .toList();
    }

    private boolean isRefused(RedisCommands type) {
        boolean isNil = reply.type() == '_';
        if (reply.type() == '-' || reply.type() == '!') {
            return true;
        } else if (type == RedisCommands.TAKE || type == RedisCommands.TAKE_FROM_ANY) {
            return isNil || ("*~".indexOf(reply.type()) >= 0 && reply.items().isEmpty());
        } else if (name().equals("SET") && hasOption("GET")) { // The reply is the old value.
            return hasOption(isNil ? "XX|IFD?EQ" : "NX");
        }
        boolean isConditional = name().endsWith("NX") || name().endsWith("PUSHX") || name().equals("LINSERT");
        return (isNil && name().matches("SET|XADD|ZADD")) || (isConditional && reply.text().matches("0|-1"));
    }

    private boolean hasOption(String pattern) {
        return name().equals("SET")
                && IntStream.range(3, command.items().size()).anyMatch(at -> command.word(at).matches(pattern));
    }

    /** Returns each key that it has changed, followed by the arguments for that key. */
    private Stream<List<RespValue>> parts(RedisCommands type) {
        if (type == RedisCommands.TAKE_FROM_ANY) {
            return reply.items().stream().limit(1).map(List::of);
        }
        int size = command.items().size();
        int step = name().startsWith("MSET") ? 2 : name().matches("DEL|UNLINK") ? 1 : size;
        return IntStream.iterate(1, at -> at < size, at -> at + step)
                .mapToObj(at -> command.items().subList(at, Math.min(at + step, size)));
    }

    /** The binary part of a key counts as an ID. */
    private static String nameOf(ByteBuffer key) {
        return WireText.exactly(key).or(() -> Optional.of(PREFIX.matcher(ISO_8859_1.decode(key.duplicate())))
                .filter(Matcher::lookingAt).map(prefix -> prefix.group() + "*")).map(SideEffect::withoutIds)
                .orElse(BINARY);
    }

    /** A key that expires is a cache or a lock, and so is one with the prefix of Spring's caches. */
    private SideEffect effectOn(String key, RedisCommands type) {
        return switch (type) {
            case SEND -> SideEffect.of(SideEffect.Type.RECORD, "record for", key).withIf(true, Trait.REPEATABLE);
            case TAKE, TAKE_FROM_ANY -> SideEffect.of(SideEffect.Type.RECORD, "take from", key);
            case DELETE -> SideEffect.of(SideEffect.Type.KEY, "delete from key", key).withIf(true, Trait.OPTIONAL);
            default -> SideEffect.of(SideEffect.Type.KEY, "write to key", key)
                    .withIf(type != RedisCommands.ADD && !isIncrementOfScore(), Trait.REPEATABLE)
                    .withIf(type == RedisCommands.EXPIRE || hasOption("[EP]X(AT)?") || key.contains("::"),
                            Trait.OPTIONAL);
        };
    }

    private boolean isIncrementOfScore() {
        return name().equals("ZADD") && IntStream.range(2, command.items().size()).mapToObj(command::word)
                .takeWhile(word -> word.matches("[A-Z]+")).anyMatch("INCR"::equals);
    }
}
