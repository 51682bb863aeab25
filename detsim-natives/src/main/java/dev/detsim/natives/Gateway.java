package dev.detsim.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A shared library (ELF for x86-64) that only leads to functions elsewhere in memory: the JVM finds native methods by name. */
final class Gateway {
    private static final int HEADERS = 0x200;
    private static final int PAGE = 0x1000;
    private static final int SYMBOL_BYTES = 24;
    private static final int FUNCTION_BYTES = 24;
    private final List<ElfFile.Export> functions;
    private final byte[] names;
    private final ByteBuffer file;
    private final int strings;
    private final int hashes;
    private final int code;
    private final int dynamic;

    private Gateway(List<ElfFile.Export> functions) {
        this.functions = functions;
        StringBuilder all = new StringBuilder("\0");
        functions.forEach(f -> all.append(f.name()).append('\0'));
        names = all.toString().getBytes(StandardCharsets.US_ASCII);
        strings = HEADERS + (functions.size() + 1) * SYMBOL_BYTES;
        hashes = align(strings + names.length, 8);
        code = align(hashes + 4 * (2 + 2 * (functions.size() + 1)), 16);
        dynamic = align(code + functions.size() * FUNCTION_BYTES, PAGE);
        file = ByteBuffer.allocate(dynamic + 16 * 6).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The file of a library with these functions, which are at absolute addresses. */
    static byte[] to(List<ElfFile.Export> functions) {
        Gateway made = new Gateway(functions);
        made.putHeaders();
        made.putFunctions();
        made.putDynamicSection();
        return made.file.array();
    }

    private static int align(int offset, int to) {
        return (offset + to - 1) / to * to;
    }

    private void putHeaders() {
        file.putInt(0x464c457f).put(new byte[] {2, 1, 1}).position(16);
        file.putShort((short) 3).putShort((short) 62).putInt(1); // a shared library for x86-64
        file.putLong(0).putLong(64).putLong(0).putInt(0);
        file.putShort((short) 64).putShort((short) 56).putShort((short) 4).putShort((short) 64);
        file.position(64);
        putSegment(1, 5, 0, dynamic); // PT_LOAD, to read and execute
        putSegment(1, 6, dynamic, 16 * 6); // PT_LOAD, to read and write
        putSegment(2, 6, dynamic, 16 * 6); // PT_DYNAMIC
        putSegment(0x6474e551, 6, 0, 0); // PT_GNU_STACK
    }

    private void putSegment(int type, int flags, long start, long length) {
        file.putInt(type).putInt(flags).putLong(start).putLong(start).putLong(start);
        file.putLong(length).putLong(length).putLong(PAGE);
    }

    /** Symbols, their names, the code, and a table of hashes that finds them. */
    private void putFunctions() {
        int count = functions.size() + 1;
        file.put(strings, names);
        file.putInt(hashes, count).putInt(hashes + 4, count);
        int name = 1;
        for (int i = 1; i < count; i++) {
            ElfFile.Export f = functions.get(i - 1);
            int address = code + (i - 1) * FUNCTION_BYTES;
            file.position(HEADERS + i * SYMBOL_BYTES);
            file.putInt(name).put((byte) 0x12).put((byte) 0).putShort((short) 1); // STB_GLOBAL, STT_FUNC
            file.putLong(address).putLong(FUNCTION_BYTES);
            file.put(address, f.name().startsWith("Java_") ? MachineCode.beginning(f.address())
                    : MachineCode.jump(f.address()));
            int bucket = hashes + 8 + 4 * (int) (hash(f.name()) % count);
            file.putInt(hashes + 8 + 4 * (count + i), file.getInt(bucket)).putInt(bucket, i);
            name += f.name().length() + 1;
        }
    }

    /** As the System V ABI has it. */
    private static long hash(String name) {
        long hash = 0;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash << 4) + name.charAt(i);
            long high = hash & 0xf0000000L;
            hash = (hash ^ high >>> 24) & ~high;
        }
        return hash;
    }

    private void putDynamicSection() {
        long[] entries = {4, hashes, 5, strings, 6, HEADERS, 10, names.length, 11, SYMBOL_BYTES, 0, 0};
        file.position(dynamic);
        for (long each : entries) {
            file.putLong(each);
        }
    }
}
