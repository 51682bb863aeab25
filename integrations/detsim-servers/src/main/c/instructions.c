/* The instructions that the kernel traps for the tracer: rdtsc, rdtscp and, on some processors, cpuid. */
#include "tracer.h"

#include <asm/prctl.h>
#include <sys/prctl.h>

struct leaf { struct leaf *next; unsigned number, part, a, b, c, d; };

/* Traps them in the tracer too, which reads no clock. Otherwise each switch to the program would write control registers. */
void trap_own_instructions(void) {
    prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
    syscall(SYS_arch_prctl, ARCH_SET_CPUID, 0);
}

/* Hides the core's number, hardware random numbers, and transactional memory, whose aborts depend on interrupts. */
static void hide_features(struct leaf *leaf) {
    enum { RDRAND = 1 << 30, HLE = 1 << 4, RTM = 1 << 11, RDSEED = 1 << 18, WAITPKG = 1 << 5, RDPID = 1 << 22 };
    if (leaf->number == 1) {
        leaf->b &= 0xffffff;
        leaf->c &= ~RDRAND;
    } else if (leaf->number == 7 && leaf->part == 0) {
        leaf->b &= ~(HLE | RTM | RDSEED);
        leaf->c &= ~(WAITPKG | RDPID);
    } else if (leaf->number == 0xb || leaf->number == 0x1f) {
        leaf->d = 0;
    }
}

/* The instruction is slow in a virtual machine, and programs repeat it. */
static struct leaf *leaf_of(unsigned number, unsigned part) {
    static struct leaf *known;
    EACH(leaf, known) {
        if (leaf->number == number && leaf->part == part) return leaf;
    }
    struct leaf *leaf = APPEND(known);
    *leaf = (struct leaf){.number = number, .part = part};
    syscall(SYS_arch_prctl, ARCH_SET_CPUID, 1);
    __asm__ volatile("cpuid" : "=a"(leaf->a), "=b"(leaf->b), "=c"(leaf->c), "=d"(leaf->d) : "a"(number), "c"(part) : "memory");
    syscall(SYS_arch_prctl, ARCH_SET_CPUID, 0);
    hide_features(leaf);
    return leaf;
}

/* Returns false if the thread's SIGSEGV has another cause. The time-stamp counter runs at 1 GHz. */
bool emulate_instruction(Thread *t) {
    enum { CPUID = 0xa20f, RDTSC = 0x310f, RDTSCP = 0xf9010f };
    struct user_regs_struct *regs = &t->regs;
    uint32_t code = GET(t, regs->rip, uint32_t) & 0xffffff;
    if ((uint16_t) code == CPUID) {
        struct leaf *leaf = leaf_of(regs->rax, regs->rcx);
        regs->rax = leaf->a, regs->rbx = leaf->b, regs->rcx = leaf->c, regs->rdx = leaf->d;
    } else if ((uint16_t) code == RDTSC || code == RDTSCP) {
        PAGE->now += CLOCK_NANOS;
        regs->rax = (uint32_t) PAGE->now, regs->rdx = PAGE->now >> 32;
        if (code == RDTSCP) regs->rcx = 0;
    } else {
        return false;
    }
    regs->rip += code == RDTSCP ? 3 : 2;
    return !ptrace(PTRACE_SETREGS, t->tid, 0, regs);
}
