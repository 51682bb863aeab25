/* The memory that the tracer shares with each traced process, at the same address. clock.S needs these offsets too. */
#define PAGE_ADDRESS 0x70000000
#define PAGE_NOW (PAGE_ADDRESS + 0)
#define PAGE_WALL_OFFSET (PAGE_ADDRESS + 8)
#define PAGE_LIMIT (PAGE_ADDRESS + 16)
/* The virtual time that reading a clock takes. */
#define CLOCK_NANOS 200

#ifndef __ASSEMBLER__
struct page {
    int64_t now;         /* the monotonic clock, in nanoseconds */
    int64_t wall_offset; /* the wall clock minus the monotonic clock */
    int64_t limit;       /* the time after which the simulation must catch up */
    char paths[2][PATH_MAX];
    _Alignas(4096) char code[4096];
};
#define PAGE ((struct page *) PAGE_ADDRESS)
#endif
