/* The memory that the tracer shares with each traced process, at the same address. clock.S needs these offsets too. */
#define PAGE_ADDRESS 0x70000000
#define PAGE_NOW (PAGE_ADDRESS + 0)
#define PAGE_WALL_OFFSET (PAGE_ADDRESS + 8)
#define PAGE_LIMIT (PAGE_ADDRESS + 16)
/* The virtual time that reading a clock takes. */
#define CLOCK_NANOS 200

#ifndef __ASSEMBLER__
/* The request to a lender, and its answer. See borrowing.c. */
struct loan {
    struct msghdr message;
    struct sockaddr_un target;
    union { struct cmsghdr head; char bytes[CMSG_SPACE(sizeof(int))]; } control;
    struct { int64_t socket, sendmsg; } results;
};

struct page {
    int64_t now;         /* the monotonic clock, in nanoseconds */
    int64_t wall_offset; /* the wall clock minus the monotonic clock */
    int64_t limit;       /* the time after which the simulation must catch up */
    char paths[2][PATH_MAX];
    struct loan loan;
    alignas(4096) char code[4096];
    char vdso[8 * 4096]; /* a copy of the kernel's, whose functions jump to the code */
};
#define PAGE ((struct page *) PAGE_ADDRESS)
#endif
