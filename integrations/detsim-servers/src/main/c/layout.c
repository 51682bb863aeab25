/*
 * Gives each new program image the same addresses. The kernel randomizes them, and containers forbid the call that turns this off. So before
 * the first instruction, the program, its loader and its stack move to fixed places, and all addresses above those are reserved. The kernel
 * then puts each new mapping into the highest gap below them.
 */
#include "tracer.h"

#include <elf.h>
#include <sys/mman.h>

/* The kernel places nothing between these two addresses, except on request. */
#define LOWEST_RANDOM (1L << 40)
#define MAPPINGS_END 0x500000000000L
#define SLOT (1L << 36)
#define HEAP_START (MAPPINGS_END + MAX_FILES * SLOT)
#define STACK_END (HEAP_START + 2 * SLOT)
#define ADDRESSES_END 0x7ffffffff000L
/* MAP_32BIT searches upward from a random place in this range. */
#define LOW_RANDOM_START (1L << 30)
#define LOW_RANDOM_BYTES (32L << 20)
#define ANONYMOUS (MAP_PRIVATE | MAP_ANONYMOUS)
#define ROUNDED(address) (((address) + PAGE_SIZE - 1) & PAGE_MASK)
enum { MAX_FILES = 4, MAX_AREAS = 64 };

/* A line of /proc/PID/maps, or a part of the stack. */
typedef struct {
    long start, end, shift, inode;
    char access[5], name[8];
} Area;

typedef struct {
    Area areas[MAX_AREAS + 2];
    int count;
} Layout;

[[noreturn]] static void refuse_layout(void) {
    refuse("set the sysctl vm.legacy_va_layout to 0", "a process on a system with an unusual layout of addresses");
}

static void read_layout(Thread *t, Layout *layout) {
    char path[64], line[PATH_MAX + 128];
    sprintf(path, "/proc/%d/maps", t->tid);
    FILE *maps = fdopen(checked(open(path, O_RDONLY | O_CLOEXEC), "reading /proc/PID/maps"), "r");
    while (fgets(line, sizeof line, maps)) {
        Area area = {0};
        sscanf(line, "%lx-%lx %4s %*s %*s %ld %7s", &area.start, &area.end, area.access, &area.inode, area.name);
        if (area.start < LOWEST_RANDOM) continue; /* a program with fixed addresses, the shared page, or the kernel's vsyscall page */
        if (area.start < STACK_END || layout->count == MAX_AREAS) refuse_layout();
        layout->areas[layout->count++] = area;
    }
    fclose(maps);
}

static void reserve(Thread *t, long start, long end) {
    if (start < end) checked(INJECT(t, SYS_mmap, start, end - start, PROT_NONE, ANONYMOUS | MAP_NORESERVE | MAP_FIXED), "reserving addresses");
}

static bool is_of_kernel(const Area *area) {
    return area->name[0] == '[' && strcmp(area->name, "[heap]");
}

/* An area without a file is the zeroed data of the file before it. */
static void move_files(Thread *t, Layout *layout) {
    long inode = 0, shift = 0, slot = MAPPINGS_END;
    for (Area *area = layout->areas; area < layout->areas + layout->count; area++) {
        if (is_of_kernel(area)) continue;
        if (area->inode && area->inode != inode) {
            if (slot == HEAP_START) refuse_layout();
            inode = area->inode;
            shift = slot - area->start;
            slot += SLOT;
        }
        long size = area->end - area->start;
        area->shift = shift;
        checked(INJECT(t, SYS_mremap, area->start, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, area->start + shift), "mremap");
    }
}

/* The kernel's own areas stay where they are, unused. Tools such as ps read the command line from the old stack. */
static void reserve_the_rest(Thread *t, const Layout *layout) {
    long start = STACK_END;
    for (const Area *area = layout->areas; area < layout->areas + layout->count; area++) {
        if (!is_of_kernel(area)) continue;
        reserve(t, start, area->start);
        start = area->end;
    }
    reserve(t, start, ADDRESSES_END);
    INJECT(t, SYS_mmap, LOW_RANDOM_START, LOW_RANDOM_BYTES, PROT_NONE, ANONYMOUS | MAP_NORESERVE | MAP_FIXED_NOREPLACE);
    if (INJECT(t, SYS_mmap, 0, PAGE_SIZE, PROT_NONE, ANONYMOUS) != MAPPINGS_END - (long) PAGE_SIZE) refuse_layout();
}

static long moved(const Layout *layout, long address) {
    for (const Area *area = layout->areas; area < layout->areas + layout->count; area++) {
        if (area->shift && area->start <= address && address < area->end) return address + area->shift;
    }
    return address;
}

/*
 * From its top, the stack has the strings, a random gap, the bytes of AT_PLATFORM and AT_RANDOM, and the words of the arguments, the
 * environment and the auxiliary vector. The copy has no gap.
 */
static void move_stack(Thread *t, Layout *layout, const Area *stack) {
    long start = t->regs.rsp, *words = allocate(stack->end - start), *word;
    get(t, start, words, stack->end - start);
    long strings = words[1], gap = 0;
    for (word = words + words[0] + 2; *word++;) continue;
    for (; word[0] != AT_NULL; word += 2) {
        if (word[0] == AT_PLATFORM) gap = word[1] + strlen((char *) words + (word[1] - start)) + 1;
    }
    if (!strings || !gap) unsupported("a program without a name among its arguments");
    Area *high = layout->areas + layout->count++, *low = layout->areas + layout->count++;
    *high = (Area){.start = strings, .end = stack->end, .shift = STACK_END - stack->end};
    *low = (Area){.start = start, .end = gap, .shift = ((strings + high->shift) & -16) - gap};
    while (--word > words) *word = moved(layout, *word);
    int protection = PROT_READ | PROT_WRITE | (stack->access[2] == 'x' ? PROT_EXEC : 0);
    checked(INJECT(t, SYS_mmap, STACK_END - STACK_BYTES, STACK_BYTES, protection, ANONYMOUS | MAP_FIXED | MAP_GROWSDOWN | MAP_STACK), "mmap");
    put(t, start + low->shift, words, gap - start);
    put(t, strings + high->shift, (char *) words + (strings - start), stack->end - strings);
    free(words);
}

/* Changes the thread's saved registers. The caller sets them. */
void fix_addresses(Thread *t) {
    Layout layout = {0};
    read_layout(t, &layout);
    reserve(t, MAPPINGS_END, STACK_END);
    move_files(t, &layout);
    reserve_the_rest(t, &layout);
    for (int i = 0, count = layout.count; i < count; i++) {
        if (!strcmp(layout.areas[i].name, "[stack]")) move_stack(t, &layout, layout.areas + i);
    }
    t->regs.rip = moved(&layout, t->regs.rip);
    t->regs.rsp = moved(&layout, t->regs.rsp);
    t->process->heap_end = HEAP_START;
}

/* The kernel's own heap begins at a random address. */
long heap_call(Thread *t) {
    if (t->call != SYS_brk) return UNHANDLED;
    long old = t->process->heap_end, wanted = t->arg[0], from = ROUNDED(old), to = ROUNDED(wanted);
    if (wanted < HEAP_START || wanted > HEAP_START + SLOT) return old;
    int protection = to > from ? PROT_READ | PROT_WRITE : PROT_NONE;
    if (to != from && EXECUTE(t, SYS_mmap, MIN(from, to), labs(to - from), protection, ANONYMOUS | MAP_FIXED, -1) < 0) return old;
    return t->process->heap_end = wanted;
}
