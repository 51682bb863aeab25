/* Aborts a transaction on request, with an error that a concurrent transaction could have caused. */
#include "lockstep.h"

#define CALL(result, name, types, ...) ((result(*) types)postgres_symbol(#name))(__VA_ARGS__)
#define VARIABLE(type, name) (*(type *)postgres_symbol(#name))

enum { ERROR_LEVEL = 21, REPEATABLE_READ = 2, SERIALIZABLE = 3 };

/* Whether the transaction has had a serialization failure. A rollback to a savepoint keeps the snapshot that has caused it. */
static int has_conflict;

/* What a statement's plan can run into. */
struct risks { int uses_table, may_wait, may_lose_update; };

/* Raises the error as postgres does, so it never returns. */
static void raise_error(const char *state, const char *message, int flag) {
    int code = 0;
    for (int i = 0; i < 5; i++) code |= (state[i] - '0') << 6 * i;
    if (now.flags & flag) report(ABORTED, 0, "", 0);
    now.flags &= ~flag;
    CALL(_Bool, errstart, (int, const char *), ERROR_LEVEL, NULL);
    CALL(int, errcode, (int), code);
    CALL(int, errmsg_internal, (const char *, ...), "%s (injected by detsim)", message);
    CALL(void, errfinish, (const char *, int, const char *), "aborts.c", 0, "raise_error");
}

static void fail_to_serialize(int isolation) {
    has_conflict = 1;
    raise_error("40001", isolation == SERIALIZABLE ? "could not serialize access due to read/write dependencies among transactions"
                                                   : "could not serialize access due to concurrent update", FAILS_TO_SERIALIZE);
}

/* Returns whether a test holds for any element of a list of object IDs, whose text is as in (o 16384 16390). */
static int any_of(const char *list, int (*test)(uint32_t)) {
    if (strncmp(list, "(o", 2)) return 0;
    for (char *next = (char *)list + 2; *next == ' ';) {
        if (test(REAL(strtoll)(next, &next, 10))) return 1;
    }
    return 0;
}

/* An exclusion constraint has an index that is not unique. */
static int rejects_rows(uint32_t index) {
    return CALL(uint32_t, get_index_constraint, (uint32_t), index)
           || !strncmp(CALL(char *, pg_get_indexdef_string, (uint32_t), index), "CREATE UNIQUE", strlen("CREATE UNIQUE"));
}

static int has_unique_index(uint32_t table) {
    void *relation = CALL(void *, RelationIdGetRelation, (uint32_t), table);
    if (!relation) return 0;
    void *indexes = CALL(void *, RelationGetIndexList, (void *), relation);
    CALL(void, RelationClose, (void *), relation);
    return any_of(CALL(char *, nodeToString, (void *), indexes), rejects_rows);
}

/*
 * Reads the plan as text, because its layout differs between versions. The operations 2 to 5 are UPDATE, INSERT, DELETE and MERGE. The check of
 * a foreign key is a statement of its own, which locks a row.
 */
static struct risks risks_of(void *query) {
    struct { int operation; void *plan; } *head = query;
    const char *plan = CALL(char *, nodeToString, (void *), head->plan), *tables = strstr(plan, ":relationOids ");
    tables = tables ? tables + strlen(":relationOids ") : "";
    int changes_rows = strstr(plan, "{LOCKROWS ") || strstr(plan, ":operation 2") || strstr(plan, ":operation 4") || strstr(plan, ":operation 5")
                       || strstr(plan, ":onConflictAction 1") || strstr(plan, ":onConflictAction 2");
    return (struct risks){*tables == '(', changes_rows || (strstr(plan, ":operation 3") && any_of(tables, has_unique_index)), changes_rows};
}

/* Each change or lock of a row adds a record to the write-ahead log. Their count is the first member of this variable. */
int64_t count_writes(void) {
    static int64_t *count;
    if (!count) count = postgres_symbol("pgWalUsage");
    return *count;
}

void abort_statement_if_asked(void *query, int64_t writes_before) {
    if (!(has_conflict || now.flags & (DEADLOCKS | FAILS_TO_SERIALIZE))) return;
    int has_written = count_writes() > writes_before, isolation = VARIABLE(int, XactIsoLevel);
    struct risks risks = risks_of(query);
    int has_safe_snapshot = VARIABLE(_Bool, XactReadOnly) && VARIABLE(_Bool, XactDeferrable);
    int may_conflict = isolation == SERIALIZABLE ? risks.uses_table && !has_safe_snapshot
                                                 : isolation == REPEATABLE_READ && has_written && risks.may_lose_update;
    if (may_conflict && (has_conflict || now.flags & FAILS_TO_SERIALIZE)) fail_to_serialize(isolation);
    if (now.flags & DEADLOCKS && has_written && risks.may_wait) raise_error("40P01", "deadlock detected", DEADLOCKS);
}

/* A transaction gets an ID when it first writes or locks a row. */
void abort_commit_if_asked(void) {
    if (!(has_conflict || now.flags & FAILS_TO_SERIALIZE) || VARIABLE(int, XactIsoLevel) != SERIALIZABLE) return;
    if (has_conflict || CALL(uint32_t, GetTopTransactionIdIfAny, (void), )) fail_to_serialize(SERIALIZABLE);
}

void forget_conflict(void) {
    has_conflict = 0;
}
