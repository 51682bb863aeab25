/*
 * Translates the program's paths. Servers put paths into replies and files, so the server's directory has a fixed name. The files that
 * describe the machine come from a directory that the JVM has filled. All other paths are real, and read-only.
 */
#include "tracer.h"

#define VIRTUAL_HOME "/detsim-server"

/* `root` is the tracer's working directory, and contains `home`. */
static char root[PATH_MAX], home[PATH_MAX], machine[PATH_MAX];

void set_directories(const char *machine_files) {
    checked(realpath(".", root) && realpath("home", home) && realpath(machine_files, machine) ? 0 : -1, "realpath");
}

/* Returns the rest of a path that is in a directory or names it, and else NULL. */
static const char *below(const char *path, const char *directory) {
    size_t length = strlen(directory);
    return !strncmp(path, directory, length) && (!path[length] || path[length] == '/') ? path + length : NULL;
}

/* The result may overlap `rest`. */
static long join(char result[PATH_MAX], const char *start, const char *rest) {
    size_t length = strlen(start);
    if (length + strlen(rest) >= PATH_MAX) return -ENAMETOOLONG;
    memmove(result + length, rest, strlen(rest) + 1);
    memcpy(result, start, length);
    return 0;
}

long read_link(const char *link, char target[PATH_MAX]) {
    ssize_t length = readlink(link, target, PATH_MAX - 1);
    if (length < 0) return -errno;
    target[length] = 0;
    return 0;
}

static void remove_empty_names(char *path) {
    char *to = path;
    for (const char *from = path; *from; from++) {
        if (!strncmp(from, "/./", 3)) from++;
        else if (strncmp(from, "//", 2)) *to++ = *from;
    }
    *to = 0;
}

/* Copies the process's memory map without the real names and numbers of its files. glibc finds the main stack there. */
static long copy_memory_map(Thread *t, char result[PATH_MAX]) {
    char line[2 * PATH_MAX], range[64], access[8];
    sprintf(line, "/proc/%d/maps", t->tid);
    unlink("maps");
    FILE *from = fopen(line, "re"), *to = fopen("maps", "we");
    checked(from && to ? 0 : -1, "copying the memory map");
    while (fgets(line, sizeof line, from) && sscanf(line, "%63s %7s", range, access) == 2) {
        fprintf(to, "%s %s 00000000 00:00 0 %s\n", range, access, strstr(line, "[stack]") ? "[stack]" : "");
    }
    fclose(from);
    fclose(to);
    return join(result, root, "/maps");
}

static long redirect_own_process(Thread *t, char path[PATH_MAX], const char *rest) {
    char real[32];
    sprintf(real, "/proc/%d", t->process->pid);
    if (!strcmp(rest, "/maps")) return copy_memory_map(t, path);
    if (below(rest, "/fd") || below(rest, "/exe") || below(rest, "/cwd") || below(rest, "/cmdline")) return join(path, real, rest);
    return join(path, "/proc/self", rest) ?: join(path, machine, path);
}

static long redirect(Thread *t, Path *path) {
    static const char *const ALIASES[][2] = {{"/dev/fd", "/proc/self/fd"}, {"/dev/stdin", "/proc/self/fd/0"},
        {"/dev/stdout", "/proc/self/fd/1"}, {"/dev/stderr", "/proc/self/fd/2"}, {"/var/run", "/run"}};
    char *real = path->real, other[PATH_MAX];
    const char *rest;
    for (size_t i = 0; i < COUNT(ALIASES); i++) {
        if ((rest = below(real, ALIASES[i][0])) && join(real, ALIASES[i][1], rest)) return -ENAMETOOLONG;
    }
    path->is_redirected = true;
    if ((rest = below(real, VIRTUAL_HOME))) return join(real, home, rest);
    sprintf(other, "/proc/%d", t->process->id);
    if ((rest = below(real, "/proc/self")) || (rest = below(real, other))) return redirect_own_process(t, real, rest);
    bool is_replaced = !strncmp(real, "/etc/", 5) && real[5] && !join(other, machine, real) && !access(other, F_OK);
    bool is_hidden = below(real, "/proc") || below(real, "/sys") || below(real, "/run") || below(real, "/dev/tty");
    path->is_redirected = (is_replaced || is_hidden) && !below(real, root) && !below(real, machine);
    return path->is_redirected ? join(real, machine, real) : 0;
}

/* Completes a path whose `given` is set. An empty one stands for `directory` itself, which is a descriptor or AT_FDCWD. */
long resolve(Thread *t, int directory, Path *path) {
    char link[64], base[PATH_MAX] = "";
    if (path->given[0] != '/') {
        if (directory == AT_FDCWD) sprintf(link, "/proc/%d/cwd", t->tid);
        else sprintf(link, "/proc/%d/fd/%d", t->tid, directory);
        if (read_link(link, base)) return -EBADF;
    }
    path->is_redirected = false;
    if (!path->given[0]) return join(path->real, base, "");
    if (join(path->real, "/", path->given) || join(path->real, base, path->real)) return -ENAMETOOLONG;
    remove_empty_names(path->real);
    return redirect(t, path);
}

long resolve_argument(Thread *t, int directory, long address, Path *path) {
    return get_path(t, address, path->given) ?: !path->given[0] ? -ENOENT : resolve(t, directory, path);
}

/* Returns the address at which the kernel finds the real path. A call can have two paths, in the slots 0 and 1. */
long kernel_path(const Path *path, long address, int slot) {
    return path->is_redirected ? (long) strcpy(PAGE->paths[slot], path->real) : address;
}

void to_virtual(char path[PATH_MAX]) {
    if (below(path, home)) join(path, VIRTUAL_HOME, below(path, home));
    else if (below(path, machine)) join(path, "", below(path, machine));
}

bool is_machine_file(const Path *path) {
    return below(path->real, machine);
}

/* Resolves the links and the ".." in the part of a path that exists. Returns false for a link that leads nowhere. */
static bool resolve_existing(const char *path, bool follows_link, char result[PATH_MAX]) {
    char start[PATH_MAX];
    struct stat file;
    strcpy(start, path);
    if (!follows_link && !lstat(start, &file) && S_ISLNK(file.st_mode)) *strrchr(start, '/') = 0;
    while (!realpath(start, result)) {
        if (!lstat(start, &file) || !strrchr(start, '/')) return false;
        *strrchr(start, '/') = 0;
    }
    return true;
}

static bool leads_home(const char *real, bool follows_link) {
    char resolved[PATH_MAX];
    return real[0] == '/' && resolve_existing(real, follows_link, resolved) && below(resolved, home);
}

bool is_in_home(const char *real) {
    return below(real, home) && leads_home(real, true);
}

/* Returns a path for the tracer that fits into a socket address, or NULL if the path is outside the server's directory. */
const char *socket_path(const Path *path) {
    return is_in_home(path->real) ? below(path->real, root) + 1 : NULL;
}

/* No other thread runs between this check and the call. */
void require_in_home(Thread *t, const Path *path, bool follows_link) {
    if (leads_home(path->real, follows_link)) return;
    refuse("give the server a path in its working directory, " VIRTUAL_HOME, "a write to [%s] outside the server's directory (%s)",
           path->given[0] ? path->given : path->real, call_name(t->call));
}
