package dev.detsim.core.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a command does to its transaction.
 *
 * @param name the savepoint, or the ID of a prepared transaction; empty if there is none
 */
public record TransactionControl(Type type, String name) {
    static final TransactionControl NONE = new TransactionControl(Type.NONE, "");

    /** The steps of a transaction. */
    public enum Type {
        NONE, COMMIT, ROLLBACK, SAVEPOINT, ROLLBACK_TO_SAVEPOINT, RELEASE_SAVEPOINT, PREPARE, COMMIT_PREPARED,
        /** MySQL uses it for an XA transaction that is not prepared yet, too. */
        ROLLBACK_PREPARED
    }

    static TransactionControl of(Tokens command, SqlDialect dialect) {
        String last = command.get(command.size() - 1).text();
        boolean isPrepared = command.get(1).is("prepared");
        return switch (command.get(0).text()) {
            case "commit", "end" -> isPrepared ? new TransactionControl(Type.COMMIT_PREPARED, last) : of(Type.COMMIT);
            case "rollback", "abort" -> isPrepared ? new TransactionControl(Type.ROLLBACK_PREPARED, last)
                    : command.has("to") ? new TransactionControl(Type.ROLLBACK_TO_SAVEPOINT, last) : of(Type.ROLLBACK);
            case "savepoint" -> new TransactionControl(Type.SAVEPOINT, last);
            case "release" -> new TransactionControl(Type.RELEASE_SAVEPOINT, last);
            case "prepare" -> command.get(1).is("transaction") ? new TransactionControl(Type.PREPARE, last) : NONE;
            // MySQL commits the open transaction before it begins another.
            case "begin", "start" -> dialect == SqlDialect.POSTGRESQL || command.has("atomic") ? NONE : of(Type.COMMIT);
            case "xa" -> ofXa(command);
            default -> NONE;
        };
    }

    private static TransactionControl of(Type type) {
        return new TransactionControl(type, "");
    }

    /** An ID has a global part, a branch and a format. The format does not tell transactions apart. */
    private static TransactionControl ofXa(Tokens command) {
        String id = command.from(2).split(",").stream().limit(2).map(TransactionControl::inHex)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
        return switch (command.get(1).text()) {
            case "prepare" -> new TransactionControl(Type.PREPARE, id);
            case "commit" -> command.has("phase") ? of(Type.COMMIT) : new TransactionControl(Type.COMMIT_PREPARED, id);
            case "rollback" -> new TransactionControl(Type.ROLLBACK_PREPARED, id);
            default -> NONE;
        };
    }

    /** The literals {@code 'a'}, {@code X'61'} and {@code 0x61} are equal. */
    private static String inHex(Tokens literal) {
        int at = literal.skip(0, Set.of("x"));
        String text = literal.get(at).text();
        return at > 0 || literal.get(at).type() == SqlToken.Type.NUMBER
                ? text.toLowerCase(Locale.ROOT).replaceFirst("^0x", "")
                : HexFormat.of().formatHex(text.getBytes(UTF_8));
    }
}
