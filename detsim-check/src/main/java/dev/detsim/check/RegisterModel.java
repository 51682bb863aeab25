package dev.detsim.check;

import org.jspecify.annotations.Nullable;

/** One register of strings with read, write and compare-and-set. */
public final class RegisterModel implements DeterministicModel<Register, RegisterOp, Reply> {

    private final Register initial;

    /** A register that holds nothing. */
    public RegisterModel() {
        this(null);
    }

    /**
     * A register that holds a value.
     *
     * @param initial the value, or null for nothing
     */
    public RegisterModel(@Nullable String initial) {
        this.initial = new Register(initial);
    }

    @Override
    public Register initial() {
        return initial;
    }

    @Override
    public Answer<Register, Reply> apply(Register state, RegisterOp input) {
        if (input instanceof RegisterOp.Write write) {
            return state.write(write.value());
        }
        return input instanceof RegisterOp.Cas cas ? state.cas(cas.expect(), cas.update()) : state.read();
    }

    @Override
    public boolean isRead(RegisterOp input, Reply output) {
        return output.isRead();
    }
}
