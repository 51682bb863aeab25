/* Aborts a transaction on request, with an error that a concurrent transaction could have caused. */
#include "lockstep.h"

enum { ERROR_LEVEL = 21, REPEATABLE_READ = 2, SERIALIZABLE = 3 };

/* Raises the error as postgres does, so it never returns. */
static void raise_error(const char *state, const char *message) {
    int code = 0;
    for (int i = 0; i < 5; i++) code |= (state[i] - '0') << 6 * i;
    now.flags &= ~(DEADLOCKS | FAILS_TO_SERIALIZE);
    report(ABORTED, 0, "", 0);
    ((_Bool(*)(int, const char *))postgres_symbol("errstart"))(ERROR_LEVEL, NULL);
    ((int (*)(int))postgres_symbol("errcode"))(code);
    ((int (*)(const char *, ...))postgres_symbol("errmsg_internal"))("%s (injected by detsim)", message);
    ((void (*)(const char *, int, const char *))postgres_symbol("errfinish"))("aborts.c", 0, "abort_if_asked");
}

/* A transaction gets an ID when it first writes or locks a row. Only a serializable one can fail without that, or when it commits. */
void abort_if_asked(int is_commit) {
    if (!(now.flags & (DEADLOCKS | FAILS_TO_SERIALIZE))) return;
    int has_written = ((uint32_t(*)(void))postgres_symbol("GetTopTransactionIdIfAny"))() != 0;
    int isolation = *(int *)postgres_symbol("XactIsoLevel");
    if (now.flags & DEADLOCKS) {
        if (has_written && !is_commit) raise_error("40P01", "deadlock detected");
    } else if (isolation == SERIALIZABLE ? has_written || !is_commit : isolation == REPEATABLE_READ && has_written && !is_commit) {
        raise_error("40001", "could not serialize access due to concurrent update");
    }
}
