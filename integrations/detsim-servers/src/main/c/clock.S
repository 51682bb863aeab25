/*
 * The code that exec.c copies into the shared page. Most of it replaces the vDSO's functions, so that reading a clock needs no system call.
 */
#include <asm/errno.h>
#include <asm/unistd.h>
#include "page.h"

/* CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM and CLOCK_TAI. */
#define WALL_CLOCKS 0x921
/* AF_UNIX and SOCK_DGRAM. */
#define UNIX_FAMILY 1
#define DATAGRAM_TYPE 2

    .section .rodata
    .globl clock_code, clock_code_end, on_clock_gettime, on_gettimeofday, on_time, on_clock_getres, on_getcpu, on_getrandom
    .globl injected_call, lend_descriptors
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

/* The tracer answers for the CPU clocks, whose IDs are 2, 3 or negative. */
on_clock_gettime:
    cmpl $3, %edi
    jg 1f
    cmpl $1, %edi
    jbe 1f
    movl $__NR_clock_gettime, %eax
    syscall
    ret
1:  movl %edi, %r8d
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

injected_call:
    syscall

/* The loop of a lender. rbx points to its message, and rbp to its results. */
lend_descriptors:
    movl $__NR_socket, %eax
    movl $UNIX_FAMILY, %edi
    movl $DATAGRAM_TYPE, %esi
    xorl %edx, %edx
    syscall
    movq %rax, (%rbp)
    movl %eax, %edi
    movq %rbx, %rsi
    movl $__NR_sendmsg, %eax
    syscall
    movq %rax, 8(%rbp)
    movl $__NR_close, %eax
    syscall
    jmp lend_descriptors

clock_code_end:
    .section .note.GNU-stack, "", @progbits
