/* Random bytes that follow from the seed. They are predictable, which is why guard.c exists. */
#include "lockstep.h"

#include <stdarg.h>

static uint64_t state;

/* SplitMix64, from Steele, Lea and Flood, "Fast Splittable Pseudorandom Number Generators", 2014. */
static uint64_t next(void) {
    uint64_t z = state += 0x9E3779B97F4A7C15u;
    z = (z ^ z >> 30) * 0xBF58476D1CE4E5B9u;
    z = (z ^ z >> 27) * 0x94D049BB133111EBu;
    return z ^ z >> 31;
}

void seed_random(uint64_t stream) {
    state = number_in_environment("LOCKSTEP_SEED") + stream;
    state = next();
}

/* pg_strong_random asks OpenSSL. It also seeds random() and gen_random_uuid(). */
REPLACES int RAND_poll(void) { return 1; }
REPLACES int RAND_status(void) { return 1; }

REPLACES int RAND_bytes(unsigned char *bytes, int length) {
    for (int i = 0; i < length; i++) bytes[i] = next();
    return 1;
}

/* The extension uuid-ossp uses one of two libraries, which both get random bytes from the kernel. */
static const char *const TIME_BASED = "uuid_generate_v1 is not supported, because it reads the real machine's state. Use version 4";

REPLACES void uuid_generate_random(unsigned char uuid[16]) {
    RAND_bytes(uuid, 16);
    uuid[6] = (uuid[6] & 0x0F) | 0x40; /* version and variant: RFC 9562, section 5.4 */
    uuid[8] = (uuid[8] & 0x3F) | 0x80;
}

REPLACES void uuid_generate_time(unsigned char uuid[16]) {
    (void)uuid;
    fail(TIME_BASED);
}

enum { OSSP_MAKE_V1 = 1, OSSP_MAKE_V4 = 4, OSSP_BINARY = 0 };

REPLACES int uuid_make(void *uuid, unsigned mode, ...) {
    if (mode & OSSP_MAKE_V1) fail(TIME_BASED);
    if (mode & OSSP_MAKE_V4) {
        unsigned char bytes[16];
        uuid_generate_random(bytes);
        int (*import)(void *, int, const void *, size_t) = postgres_symbol("uuid_import");
        return import(uuid, OSSP_BINARY, bytes, sizeof bytes);
    }
    va_list more;
    va_start(more, mode);
    void *space = va_arg(more, void *);
    const char *name = va_arg(more, const char *);
    va_end(more);
    return REAL(uuid_make)(uuid, mode, space, name);
}
