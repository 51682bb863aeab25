package dev.detsim.core.vm;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;

/** Variables of the running VM that none of its tables names. */
final class VmSymbols {
    /** One that the VM exports, so that its address is known. */
    private static final String EXPORTED = "gHotSpotVMStructs";

    private VmSymbols() {
    }

    /** The address of a symbol (its linker name); 0 on Windows, and if the library was stripped of its symbol table. */
    static long addressOf(String symbol) {
        if (DetsimVm.LIBRARY.toString().endsWith(".dll")) {
            return 0;
        }
        boolean wasInterrupted = Thread.interrupted(); // An interrupt would close the channel.
        try (FileChannel file = FileChannel.open(DetsimVm.LIBRARY); Arena arena = Arena.ofConfined()) {
            SymbolTable symbols =
                    SymbolTable.of(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena).asByteBuffer());
            long value = symbols.valueOf(symbol);
            return value == 0 ? 0 : DetsimVm.function(EXPORTED).address() - symbols.valueOf(EXPORTED) + value;
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the symbols of libjvm", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
