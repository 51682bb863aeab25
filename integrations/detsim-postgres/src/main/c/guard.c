/* The library makes random bytes predictable, so it refuses to run in anything but a server that detsim has set up. */
#include "lockstep.h"

static int is_own_directory;

[[noreturn]] static void refuse(const char *why, const char *what) {
    fprintf(stderr, "detsim: the lockstep library refuses to run: %s [%s]\n", why, what);
    _exit(1);
}

void *postgres_symbol(const char *name) {
    void *symbol = dlsym(RTLD_DEFAULT, name);
    if (!symbol) refuse("this program is not a supported PostgreSQL server, because it lacks the symbol", name);
    return symbol;
}

static const char *in_environment(const char *name) {
    const char *value = getenv(name);
    if (!value || !*value) refuse("detsim did not start this server, because the environment lacks", name);
    return value;
}

/* With the headers of glibc 2.38, a call of strtoll would tie the library to that version. */
int64_t number_in_environment(const char *name) {
    return REAL(strtoll)(in_environment(name), NULL, 10);
}

__attribute__((constructor)) static void check_program(void) {
#ifndef __GLIBC__
    refuse("it was built with another C library, as on Alpine. Build and run detsim on a Linux with", "glibc");
#endif
    postgres_symbol("DataDir");
    in_environment("LOCKSTEP_TOKEN");
    if (!dlsym(RTLD_NEXT, "RAND_bytes")) refuse("the server was built without OpenSSL, so it lacks the symbol", "RAND_bytes");
    seed_random(0);
}

/* Postgres enters its data directory before it writes anything. The directory must hold the token of the JVM that created it. */
REPLACES int chdir(const char *path) {
    const char *data = *(char **)postgres_symbol("DataDir");
    if (REAL(chdir)(path)) return -1;
    if (!data || strcmp(path, data) || is_own_directory) return 0;

    char token[128] = "";
    FILE *file = fopen("detsim-token", "r");
    int matches = file && fgets(token, sizeof token, file) && !strcmp(token, in_environment("LOCKSTEP_TOKEN"));
    if (file) fclose(file);
    if (!matches) refuse("detsim did not create the data directory", path);
    is_own_directory = 1;
    fputs("detsim: lockstep is active\n", stderr);
    return 0;
}

void require_own_directory(void) {
    if (!is_own_directory) refuse("the server starts a process before it has entered its data directory", "fork");
}

/* A backend must not reach anything outside the simulation. The C library's own local connections, as to nscd, do not pass here. */
REPLACES int connect(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    if (backend_id) fail("a connection from the server, as dblink and postgres_fdw make, is not supported");
    return REAL(connect)(socket, address, length);
}

/* Other processes than backends run the commands in settings such as ssl_passphrase_command. They get an error, which the server logs. */
void refuse_program(void) {
    if (backend_id) fail("running a program, as COPY with PROGRAM does, is not supported");
    errno = EACCES;
}

REPLACES FILE *popen(const char *command, const char *mode) {
    (void)command, (void)mode;
    return refuse_program(), NULL;
}

REPLACES int system(const char *command) {
    (void)command;
    return refuse_program(), -1;
}
