/* Prepares each new program image: maps the shared page, fixes the addresses, and replaces what the kernel has put on the stack. */
#include "tracer.h"

#include <asm/prctl.h>
#include <dlfcn.h>
#include <sys/auxv.h>
#include <sys/mman.h>

extern const char clock_code[], clock_code_end[], on_clock_gettime[], on_gettimeofday[], on_time[], on_clock_getres[], on_getcpu[],
    on_getrandom[], injected_call[];
static char page_file[64];

/* Returns the address at which a program has a label of clock.S. */
long in_page(const char *label) {
    return (long) PAGE->code + (label - clock_code);
}

static void copy_vdso(void) {
    const struct { const char *name, *code; } functions[] = {{"__vdso_clock_gettime", on_clock_gettime},
        {"__vdso_gettimeofday", on_gettimeofday}, {"__vdso_time", on_time}, {"__vdso_clock_getres", on_clock_getres},
        {"__vdso_getcpu", on_getcpu}, {"__vdso_getrandom", on_getrandom}};
    void *own = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
    const Elf64_Ehdr *vdso = (void *) getauxval(AT_SYSINFO_EHDR);
    if (!own) refuse("use a Linux with glibc", "a process on a system whose C library does not show the vDSO");
    size_t size = vdso->e_shoff + vdso->e_shnum * vdso->e_shentsize;
    if (size > sizeof PAGE->vdso) refuse("report this as a bug in detsim", "a process on a system whose vDSO has [%zu] bytes", size);
    memcpy(PAGE->vdso, vdso, size);
    for (size_t i = 0; i < COUNT(functions); i++) {
        const char *function = dlsym(own, functions[i].name);
        long jump = 0xb8 | in_page(functions[i].code) << 8 | 0xe0ffL << 40; /* mov $target, %eax; jmp *%rax */
        if (function) memcpy(PAGE->vdso + (function - (const char *) vdso), &jump, sizeof jump);
    }
}

void create_page(void) {
    int fd = checked(memfd_create("page", MFD_CLOEXEC), "memfd_create");
    sprintf(page_file, "/proc/%d/fd/%d", getpid(), fd);
    checked(ftruncate(fd, sizeof *PAGE), "ftruncate");
    checked((long) mmap(PAGE, sizeof *PAGE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED_NOREPLACE, fd, 0), "mmap");
    memcpy(PAGE->code, clock_code, clock_code_end - clock_code);
    copy_vdso();
}

/* Makes a system call in the program, at the syscall instruction that `at` names. Like a libc function, it sets errno. */
static long inject_at(Thread *t, long at, long call, const long arg[5]) {
    struct user_regs_struct regs = t->regs;
    regs.rip = at;
    regs.rax = call;
    regs.rdi = arg[0], regs.rsi = arg[1], regs.rdx = arg[2], regs.r10 = arg[3], regs.r8 = arg[4], regs.r9 = 0;
    ptrace(PTRACE_SETREGS, t->tid, 0, &regs);
    for (int stops = 0; stops < 2 && !t->is_dead;) stops += resume(t, PTRACE_SYSCALL, 0) == CALL_END; /* entry and exit */
    long result = call_result(t);
    errno = -result;
    return result;
}

/* Makes a system call in a new program image that has the shared page. */
long inject(Thread *t, long call, const long arg[5]) {
    return inject_at(t, in_page(injected_call), call, arg);
}

/* Borrows the program's first instruction. */
static void map_page(Thread *t) {
    long entry = t->regs.rip, code = ptrace(PTRACE_PEEKTEXT, t->tid, entry, 0), name = t->regs.rsp - sizeof page_file;
    checked(ptrace(PTRACE_POKETEXT, t->tid, entry, 0x050fL), "patching the program");
    put(t, name, page_file, sizeof page_file);
    long fd = checked(inject_at(t, entry, SYS_open, (long[5]){name, O_RDWR}), "opening the shared page");
    long arg[] = {PAGE_ADDRESS, sizeof *PAGE, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_SHARED | MAP_FIXED_NOREPLACE, fd};
    checked(inject_at(t, entry, SYS_mmap, arg), "mapping the shared page");
    ptrace(PTRACE_POKETEXT, t->tid, entry, code);
    INJECT(t, SYS_close, fd);
}

static void inject_setup(Thread *t) {
    uint64_t mask;
    ptrace(PTRACE_GETSIGMASK, t->tid, sizeof mask, &mask);
    ptrace(PTRACE_SETSIGMASK, t->tid, sizeof mask, &(uint64_t){-1});
    map_page(t);
    fix_addresses(t);
    INJECT(t, SYS_arch_prctl, ARCH_SET_CPUID, 0); /* Not every processor can trap cpuid. */
    ptrace(PTRACE_SETREGS, t->tid, 0, &t->regs);
    ptrace(PTRACE_SETSIGMASK, t->tid, sizeof mask, &mask);
}

/* The stack holds the argument count, the arguments, the environment, and then the auxiliary vector. */
static void replace_auxiliary_values(Thread *t, const char *program) {
    long entry = t->regs.rsp + 8 * (GET(t, t->regs.rsp, long) + 2);
    while (GET(t, entry, long)) entry += 8;
    for (entry += 8;; entry += sizeof(Elf64_auxv_t)) {
        Elf64_auxv_t pair = GET(t, entry, Elf64_auxv_t);
        if (pair.a_type == AT_NULL) return;
        if (pair.a_type == AT_RANDOM) put_random(t, pair.a_un.a_val, 16);
        if (pair.a_type == AT_SYSINFO_EHDR) PUT(t, entry + 8, (long) PAGE->vdso);
        if (pair.a_type == AT_SECURE && pair.a_un.a_val) {
            refuse("use a copy of the program without file capabilities", "the program [%s], which the kernel starts in secure mode,", program);
        }
        if (pair.a_type >= AT_UID && pair.a_type <= AT_EGID) PUT(t, entry + 8, (long) USER_ID);
    }
}

long exec_call(Thread *t) {
    enum { CODE_SEGMENT_64 = 0x33 };
    if (t->call != SYS_execve) return UNHANDLED;
    if (t->tid != t->process->pid) unsupported("the system call [execve] outside the main thread");
    Path path;
    long error = resolve_argument(t, AT_FDCWD, t->arg[0], &path);
    if (error) return error;
    int stop = begin_call(t, SYS_execve, (long[6]){kernel_path(&path, t->arg[0], 0), t->arg[1], t->arg[2]});
    if (stop >> 8 != PTRACE_EVENT_EXEC) return call_result(t);
    resume(t, PTRACE_SYSCALL, 0);
    ptrace(PTRACE_GETREGS, t->tid, 0, &t->regs);
    if (t->regs.cs != CODE_SEGMENT_64) refuse("install a build for x86-64", "the 32-bit program [%s]", path.given);
    t->process->lender = 0;
    inject_setup(t);
    replace_auxiliary_values(t, path.given);
    release_vfork_parent(t);
    return RESUMED;
}
