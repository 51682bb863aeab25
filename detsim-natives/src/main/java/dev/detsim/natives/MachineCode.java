package dev.detsim.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import jdk.internal.misc.Unsafe;

/**
 * The machine code (x86-64) between a simulated library and the functions that it calls. C code cannot be stopped by an exception. So where
 * C code begins, the registers are kept that the caller needs; and if a function was left by an exception, C code is left at once, as if it
 * had returned 0 there, like C's {@code longjmp}. None of it goes on in a thread that was killed.
 */
final class MachineCode {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Where it finds what belongs to the running thread. First, the address of where registers are kept. */
    static final long KEPT = U.allocateMemory(4 * Long.BYTES);
    /** Not 0 if C code is to be left. */
    static final long LEFT = KEPT + 8;
    /** That of the exception that waits to be thrown when C code has ended. */
    static final long PENDING = KEPT + 16;
    /** The {@code JNIEnv *}. */
    static final long JNI = KEPT + 24;
    /** The bytes that one set of registers takes. */
    static final int REGISTERS = 64;
    /** Always holds 0, which means that no exception is pending. */
    private static final long NO_EXCEPTION = U.allocateMemory(Long.BYTES);
    private static final int SIZE = 1 << 16;
    private static final int PROTECTION = 7; // PROT_READ | PROT_WRITE | PROT_EXEC
    private static final int KIND = 0x22; // MAP_PRIVATE | MAP_ANONYMOUS
    /** How many arguments come in vector registers. */
    private static final int VECTORS = 8;
    private static final MachineCode CODE = new MachineCode();
    private final ByteBuffer bytes = ByteBuffer.allocate(SIZE).order(ByteOrder.LITTLE_ENDIAN);
    private final long start = Foreign.callReal("mmap", 0, SIZE, PROTECTION, KIND, -1, 0);
    /** Goes to the function whose address is in r11, and keeps the registers. */
    private final long begin = begin();
    /** Calls the function whose address is in r11. */
    private final long call = call();
    /** A function of C that calls its first argument with the three that follow. */
    private final long invoke = invoke();

    private MachineCode() {
        long nothing = U.allocateMemory(REGISTERS);
        U.setMemory(nothing, REGISTERS, (byte) 0);
        U.putLong(KEPT, nothing);
        U.putLong(LEFT, 0);
        U.putLong(NO_EXCEPTION, 0);
        forgetThread();
    }

    /**
     * Stops pointing into the thread that ran C code last. That thread may end and be freed, and the next library's {@code JNI_OnLoad} calls
     * simulated functions before any thread has registered itself.
     */
    static void forgetThread() {
        U.putLong(PENDING, NO_EXCEPTION);
    }

    static long invoker() {
        return CODE.invoke;
    }

    /** Code that begins a function of C code, as {@link #invoker} does; 23 bytes that work at any place. */
    static byte[] beginning(long function) {
        return ByteBuffer.allocate(23).order(ByteOrder.LITTLE_ENDIAN)
                .put(hex("49BB")).putLong(function) // mov r11, function
                .put(hex("49BA")).putLong(CODE.begin) // mov r10, begin
                .put(hex("41FFE2")).array(); // jmp r10
    }

    /** Code that only leads to a function. */
    static byte[] jump(long function) {
        return ByteBuffer.allocate(13).order(ByteOrder.LITTLE_ENDIAN).put(hex("49BB")).putLong(function)
                .put(hex("41FFE3")).array(); // mov r11, function; jmp r11
    }

    /** A function for C code that calls one of Java. */
    static synchronized long function(long java) {
        MachineCode c = CODE;
        long address = c.here();
        c.put("49BB").bytes.putLong(java); // mov r11, java
        c.put("49BA").bytes.putLong(c.call); // mov r10, call
        c.put("41FFE2").write(address); // jmp r10
        return address;
    }

    /** A real function like {@code snprintf}, whose third argument goes through another function before. */
    static synchronized long formatting(long real, long format) {
        MachineCode c = CODE;
        long address = c.here();
        c.put("57 56 51 4150 4151 50 4881EC88000000"); // push rdi, rsi, rcx, r8, r9, rax; sub rsp, 136
        for (int i = 0; i < VECTORS; i++) {
            c.vector("0F11", i); // movups [rsp+…], xmm
        }
        c.put("4889D7 49BB").bytes.putLong(format); // mov rdi, rdx; mov r11, format
        c.put("41FFD3 4889C2"); // call r11; mov rdx, rax
        for (int i = 0; i < VECTORS; i++) {
            c.vector("0F10", i); // movups xmm, [rsp+…]
        }
        c.put("4881C488000000 58 4159 4158 59 5E 5F"); // add rsp, 136; pop rax, r9, r8, rcx, rsi, rdi
        c.put("49BB").bytes.putLong(real); // mov r11, real
        c.put("41FFE3").write(address); // jmp r11
        return address;
    }

    private void vector(String code, int register) {
        put(code).bytes.put((byte) (0x44 | register << 3)).put((byte) 0x24).put((byte) (register * 16));
    }

    private long begin() {
        long address = here();
        put("49BA").bytes.putLong(KEPT); // mov r10, KEPT
        put("4D8B12"); // mov r10, [r10]
        put("49891A 49896A08 4D896210 4D896A18 4D897220 4D897A28"); // mov [r10+…], rbx, rbp, r12 to r15
        put("49896230 41FFE3"); // mov [r10+48], rsp; jmp r11
        write(address);
        return address;
    }

    /** Java begins without the exception that waits, which therefore is kept meanwhile by functions of JNI. */
    private long call() {
        long keeping = callKeeping();
        long address = here();
        put("49BA").bytes.putLong(KEPT); // mov r10, KEPT
        put("498B4210 48833800 740D"); // mov rax, [r10+16]; cmp qword [rax], 0; je +13
        put("49BA").bytes.putLong(keeping); // mov r10, keeping
        put("41FFE2"); // jmp r10
        put("4883EC08 41FFD3 4883C408"); // sub rsp, 8; call r11; add rsp, 8
        putReturn();
        write(address);
        return address;
    }

    private long callKeeping() {
        long address = here();
        put("57 56 52 51 4150 4151 4153"); // push rdi, rsi, rdx, rcx, r8, r9, r11
        put("49BA").bytes.putLong(KEPT); // mov r10, KEPT
        put("498B7A18 488B07 FF5078"); // mov rdi, [r10+24]; mov rax, [rdi]; call [rax+…]: ExceptionOccurred
        put("415B 4159 4158 59 5A 5E 5F"); // pop r11, r9, r8, rcx, rdx, rsi, rdi
        put("50 41FFD3 5E 50"); // push rax; call r11; pop rsi; push rax
        put("49BA").bytes.putLong(KEPT); // mov r10, KEPT
        put("498B7A18 488B07 FF5068 58"); // mov rdi, [r10+24]; mov rax, [rdi]; call [rax+…]: Throw; pop rax
        putReturn();
        write(address);
        return address;
    }

    private void putReturn() {
        put("49BA").bytes.putLong(KEPT); // mov r10, KEPT
        put("49837A0800 7501 C3"); // cmp qword [r10+8], 0; jne +1; ret
        put("49C7420800000000 4D8B12"); // mov qword [r10+8], 0; mov r10, [r10]
        put("498B1A 498B6A08 4D8B6210 4D8B6A18 4D8B7220 4D8B7A28"); // mov rbx, rbp, r12 to r15, [r10+…]
        put("498B6230 31C0 C3"); // mov rsp, [r10+48]; xor eax, eax; ret
    }

    private long invoke() {
        long address = here();
        put("4989FB 4889F7 4889D6 4889CA"); // mov r11, rdi; mov rdi, rsi; mov rsi, rdx; mov rdx, rcx
        put("49BA").bytes.putLong(begin); // mov r10, begin
        put("41FFE2").write(address); // jmp r10
        return address;
    }

    private long here() {
        return start + bytes.position();
    }

    private MachineCode put(String code) {
        bytes.put(hex(code));
        return this;
    }

    private static byte[] hex(String code) {
        return HexFormat.of().parseHex(code.replace(" ", ""));
    }

    private void write(long from) {
        int first = (int) (from - start);
        U.copyMemory(bytes.array(), Unsafe.ARRAY_BYTE_BASE_OFFSET + first, null, from, bytes.position() - first);
    }
}
