package io.unidatum.exchange.decoin.node;

/**
 * A key's BIP 44 derivation path: {@code m/44'/coin'/branch'/0/index}.
 *
 * @param index of the key in its branch, from 0.
 * @param oldSeed the number of a retired seed, starting at 1; 0 for the current seed.
 */
public record KeyPath(Branch branch, int index, int oldSeed) {
    /** The value of the BIP 43 purpose field that identifies a BIP 44 path. */
    static final int PURPOSE = 44;

    /** Coin type. DEC is not registered in SLIP-44; this is "DEC" in ASCII, outside the registered range. */
    static final int COIN_TYPE = 0x444543;

    private static final long HARDENED = 0x8000_0000L;

    /** A key's purpose, used as BIP 44's account level. The numbers must never change. */
    public enum Branch {
        /** Deposit addresses; the index is the account id. */
        DEPOSIT(0),
        /** Pooled custody wallets. */
        CUSTODY(1),
        /** Clearing wallets. */
        CLEARING(2);

        private final int number;

        Branch(final int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }

    /**
     * Constructs a path.
     *
     * @throws IllegalArgumentException if the index is negative.
     */
    public KeyPath {
        if (index < 0) {
            throw new IllegalArgumentException("a key's index must not be negative: " + index);
        }
    }

    /** Creates a path under the current seed. */
    public KeyPath(final Branch branch, final int index) {
        this(branch, index, 0);
    }

    /** Parses the format of {@link #toString}. */
    public static KeyPath parse(final String text) {
        final String[] steps = text.split("'?/");
        return new KeyPath(Branch.values()[Integer.parseInt(steps[3])], Integer.parseInt(steps[5]));
    }

    /** Returns the same path under another seed: 0 for the current one, 1 or more for a retired one. */
    public KeyPath below(final int number) {
        return new KeyPath(branch, index, number);
    }

    /** The path as 5 child numbers, of which the hardened ones have their top bit set. */
    int[] childNumbers() {
        return new int[] {
            (int) (PURPOSE | HARDENED), (int) (COIN_TYPE | HARDENED), (int) (branch.number() | HARDENED), 0, index
        };
    }

    @Override
    public String toString() {
        return "m/" + PURPOSE + "'/" + COIN_TYPE + "'/" + branch.number() + "'/0/" + index;
    }
}
