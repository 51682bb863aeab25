package dev.detsim.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The file of a shared library (ELF for x86-64): what it takes from others, and what it gives. */
final class ElfFile {
    // Types of segments.
    private static final int PT_LOAD = 1;
    private static final int PT_DYNAMIC = 2;
    private static final int PT_TLS = 7;
    private static final int PT_GNU_RELRO = 0x6474e552;
    private static final int PF_W = 2;
    // Entries of the dynamic section.
    private static final int DT_NEEDED = 1;
    private static final int DT_PLTRELSZ = 2;
    private static final int DT_STRTAB = 5;
    private static final int DT_SYMTAB = 6;
    private static final int DT_RELA = 7;
    private static final int DT_RELASZ = 8;
    private static final int DT_SONAME = 14;
    private static final int DT_JMPREL = 23;
    private static final int DT_BIND_NOW = 24;
    private static final int DT_INIT_ARRAY = 25;
    private static final int DT_FINI_ARRAY = 26;
    private static final int DT_INIT_ARRAYSZ = 27;
    // Types of relocations.
    private static final int R_X86_64_64 = 1;
    private static final int R_X86_64_GLOB_DAT = 6;
    private static final int R_X86_64_JUMP_SLOT = 7;
    private static final int R_X86_64_DTPMOD64 = 16;
    private static final int EM_X86_64 = 62;
    /** Whether this JVM runs such files. */
    private static final boolean IS_OF_MACHINE =
            System.getProperty("os.name").equals("Linux") && System.getProperty("os.arch").equals("amd64");
    private static final int SHT_DYNSYM = 11;
    private static final int RELOCATION_BYTES = 24;
    private static final int SYMBOL_BYTES = 24;
    /** Symbols that are the same ones in all libraries of a process. */
    private static final int STB_GNU_UNIQUE = 10;
    private static final int STB_GLOBAL = 1;
    private static final int STT_NOTYPE = 0;
    private static final int STT_FUNC = 2;
    /** The library of C++, and a name of the same length for a copy of it. */
    private static final String CPP = "libstdc++.so.6";
    private static final String COPY_OF_CPP = "libdetsim++.so";
    private final ByteBuffer file;
    private final Map<Integer, Long> dynamic = new HashMap<>();
    private final int dynamicSection;
    private final int symbols;
    /** The variables: those that are constant once the library is loaded come first, and are left out. */
    final Part variables;
    /** The first values of the variables that each thread has; empty if there are none. */
    final byte[] threadVariables;

    /** A part of the library, by its offset from the beginning of the library in memory. */
    record Part(long start, long length) {
    }

    /** An address that the library has of something that a name stands for, by the offset of the place where it is kept. */
    record Import(long place, String name, boolean isOwn, boolean isFunction) {
    }

    /** A function that others may call, by its offset. */
    record Export(String name, long address) {
    }

    ElfFile(byte[] content) {
        file = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        if (file.getShort(18) != EM_X86_64 || !IS_OF_MACHINE) {
            throw new UnsatisfiedLinkError(
                    "the system calls of native libraries are simulated only on Linux x86-64: run this test on that"
                            + " platform");
        }
        dynamicSection = (int) file.getLong(header(PT_DYNAMIC, 0) + 8);
        for (int at = dynamicSection; file.getLong(at) != 0; at += 16) {
            dynamic.put((int) file.getLong(at), file.getLong(at + 8));
        }
        Part writable = part(header(PT_LOAD, PF_W));
        Part constant = part(header(PT_GNU_RELRO, 0));
        long start = Math.max(writable.start, constant.start + constant.length);
        variables = new Part(start, writable.start + writable.length - start);
        threadVariables = threadVariables(header(PT_TLS, 0));
        symbols = countSymbols();
    }

    private byte[] threadVariables(int header) {
        byte[] values = new byte[header == 0 ? 0 : (int) file.getLong(header + 40)];
        if (header != 0) {
            file.get((int) file.getLong(header + 8), values, 0, (int) file.getLong(header + 32));
        }
        return values;
    }

    /** Where the header of the first such segment is; 0 if there is none. */
    private int header(int type, int flags) {
        int size = file.getShort(54);
        int at = (int) file.getLong(32);
        for (int i = 0; i < file.getShort(56); i++, at += size) {
            if (file.getInt(at) == type && (file.getInt(at + 4) & flags) == flags) {
                return at;
            }
        }
        return 0;
    }

    private Part part(int header) {
        return header == 0 ? new Part(0, 0) : new Part(file.getLong(header + 16), file.getLong(header + 40));
    }

    /** The tables lie in the first segment, where an address is also the place in the file. */
    private int entry(int tag) {
        return Math.toIntExact(dynamic.getOrDefault(tag, 0L));
    }

    /** The functions that initialise the variables: where their addresses are, and how many bytes that takes. */
    Part initializers() {
        return new Part(entry(DT_INIT_ARRAY), entry(DT_INIT_ARRAYSZ));
    }

    /** All addresses by name. */
    List<Import> imports() {
        List<Import> found = new ArrayList<>();
        for (int at : relocations()) {
            int type = file.getInt(at + 8);
            if (type == R_X86_64_64 || type == R_X86_64_GLOB_DAT || type == R_X86_64_JUMP_SLOT) {
                int symbol = symbol(file.getInt(at + 12));
                int kind = file.get(symbol + 4) & 15;
                found.add(new Import(file.getLong(at), name(symbol), file.getShort(symbol + 6) != 0,
                        kind == STT_NOTYPE || kind == STT_FUNC));
            }
        }
        return found;
    }

    /** Where the number is kept by which the system knows the library's variables of threads; 0 if it has none. */
    long threadModule() {
        for (int at : relocations()) {
            if (file.getInt(at + 8) == R_X86_64_DTPMOD64) {
                return file.getLong(at);
            }
        }
        return 0;
    }

    private List<Integer> relocations() {
        List<Integer> found = new ArrayList<>();
        for (int at = entry(DT_RELA); at < entry(DT_RELA) + entry(DT_RELASZ); at += RELOCATION_BYTES) {
            found.add(at);
        }
        for (int at = entry(DT_JMPREL); at < entry(DT_JMPREL) + entry(DT_PLTRELSZ); at += RELOCATION_BYTES) {
            found.add(at);
        }
        return found;
    }

    /** The functions whose names begin so. */
    List<Export> exports(String beginning) {
        List<Export> found = new ArrayList<>();
        for (int symbol = symbol(0); symbol < symbol(symbols); symbol += SYMBOL_BYTES) {
            if (file.getShort(symbol + 6) != 0 && name(symbol).startsWith(beginning)) {
                found.add(new Export(name(symbol), file.getLong(symbol + 8)));
            }
        }
        return found;
    }

    /** How many symbols there are: only the section that has them tells. */
    private int countSymbols() {
        int at = (int) file.getLong(40);
        for (int i = 0; i < file.getShort(60); i++, at += file.getShort(58)) {
            if (file.getInt(at + 4) == SHT_DYNSYM) {
                return (int) file.getLong(at + 32) / SYMBOL_BYTES;
            }
        }
        throw new UnsatisfiedLinkError("the native library has no symbol table");
    }

    private int symbol(int number) {
        return entry(DT_SYMTAB) + number * SYMBOL_BYTES;
    }

    private String name(int symbol) {
        return text(entry(DT_STRTAB) + file.getInt(symbol));
    }

    private String text(int start) {
        int end = start;
        while (file.get(end) != 0) {
            end++;
        }
        return new String(file.array(), start, end - start, StandardCharsets.US_ASCII);
    }

    /** Whether it is written in C++. */
    boolean isCpp() {
        return !places(CPP).isEmpty();
    }

    /** Where a library is named that this one needs, or that it is. */
    private List<Integer> places(String library) {
        List<Integer> found = new ArrayList<>();
        for (int at = dynamicSection; file.getLong(at) != 0; at += 16) {
            long tag = file.getLong(at);
            int place = entry(DT_STRTAB) + (int) file.getLong(at + 8);
            if ((tag == DT_NEEDED || tag == DT_SONAME) && text(place).equals(library)) {
                found.add(place);
            }
        }
        return found;
    }

    /**
     * The same for worlds: it shares nothing with other libraries but those that only compute, and when it is loaded, it is linked in full
     * but not initialised.
     */
    byte[] forWorlds() {
        ByteBuffer copy = ByteBuffer.wrap(file.array().clone()).order(ByteOrder.LITTLE_ENDIAN);
        if (header(PT_GNU_RELRO, 0) != 0) {
            copy.putInt(header(PT_GNU_RELRO, 0), 0);
        }
        for (int at = dynamicSection; copy.getLong(at) != 0; at += 16) {
            if (copy.getLong(at) == DT_INIT_ARRAY || copy.getLong(at) == DT_FINI_ARRAY) {
                copy.putLong(at, DT_BIND_NOW);
            }
        }
        for (int symbol = symbol(0); symbol < symbol(symbols); symbol += SYMBOL_BYTES) {
            int info = copy.get(symbol + 4);
            if (info >> 4 == STB_GNU_UNIQUE - 16 || info >> 4 == STB_GNU_UNIQUE) {
                copy.put(symbol + 4, (byte) (STB_GLOBAL << 4 | info & 15));
            }
        }
        places(CPP).forEach(place -> copy.put(place, COPY_OF_CPP.getBytes(StandardCharsets.US_ASCII)));
        return copy.array();
    }
}
