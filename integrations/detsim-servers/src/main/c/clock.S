/* Replacements for the vDSO's functions, so that reading a clock needs no system call. exec.c copies them into the shared page. */
#include <asm/errno.h>
#include <asm/unistd.h>
#include "page.h"

/* CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM and CLOCK_TAI. */
#define WALL_CLOCKS 0x921

    .section .rodata
    .globl clock_code, clock_code_end, on_clock_gettime, on_gettimeofday, on_time, on_clock_getres, on_getcpu, on_getrandom
clock_code:

/* Reads the clock with the ID in r8d. Returns the seconds in rax, and the nanoseconds in rdx. */
read_clock:
    addq $CLOCK_NANOS, PAGE_NOW
    movq PAGE_NOW, %rax
    cmpq PAGE_LIMIT, %rax
    jle 1f
    movl $__NR_sched_yield, %eax
    syscall
    movq PAGE_NOW, %rax
1:  cmpl $31, %r8d
    ja 2f
    movl $WALL_CLOCKS, %ecx
    btl %r8d, %ecx
    jnc 2f
    addq PAGE_WALL_OFFSET, %rax
2:  xorl %edx, %edx
    movl $1000000000, %ecx
    divq %rcx
    ret

on_clock_gettime:
    movl %edi, %r8d
    call read_clock
    movq %rax, (%rsi)
    movq %rdx, 8(%rsi)
    jmp succeed

on_gettimeofday:
    testq %rsi, %rsi
    jz 1f
    movq $0, (%rsi)
1:  testq %rdi, %rdi
    jz succeed
    xorl %r8d, %r8d
    call read_clock
    movq %rax, (%rdi)
    movl %edx, %eax
    xorl %edx, %edx
    movl $1000, %ecx
    divl %ecx
    movq %rax, 8(%rdi)
    jmp succeed

on_time:
    xorl %r8d, %r8d
    call read_clock
    testq %rdi, %rdi
    jz 1f
    movq %rax, (%rdi)
1:  ret

on_clock_getres:
    testq %rsi, %rsi
    jz succeed
    movq $0, (%rsi)
    movq $1, 8(%rsi)
    jmp succeed

on_getcpu:
    testq %rdi, %rdi
    jz 1f
    movl $0, (%rdi)
1:  testq %rsi, %rsi
    jz succeed
    movl $0, (%rsi)
succeed:
    xorl %eax, %eax
    ret

/* The caller falls back to the system call. */
on_getrandom:
    movq $-ENOSYS, %rax
    ret

clock_code_end:
    .section .note.GNU-stack, "", @progbits
