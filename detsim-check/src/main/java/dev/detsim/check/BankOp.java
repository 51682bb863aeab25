package dev.detsim.check;

/** An operation on accounts that are numbered from 0; see {@link BankChecker}. */
public sealed interface BankOp {

    /**
     * Moves money, unless the first account has too little. The output is ignored.
     *
     * @param from the account that pays
     * @param to the account that receives
     * @param amount a positive amount
     */
    record Transfer(int from, int to, long amount) implements BankOp {
        @Override
        public String toString() {
            return "transfer " + amount + " from " + from + " to " + to;
        }
    }

    /** Reads all accounts at once. The output has their balances. */
    record Read() implements BankOp {
        @Override
        public String toString() {
            return "read";
        }
    }
}
