package io.unidatum.exchange.drills.load;

/**
 * The parameters of a load.
 *
 * @param name the prefix of the request ids, which must differ between loads on the same exchange.
 * @param clientsPerAccount the number of concurrent clients per account.
 * @param rate requests per second, including reads, or {@link #MEASURED_RATE}.
 * @param inFlight the maximum number of outstanding requests per client.
 * @param seed the seed for request contents; timing and interleaving are not deterministic.
 */
public record LoadSettings(
        String name,
        int firstAccount,
        int accounts,
        int clientsPerAccount,
        int rate,
        int inFlight,
        long seed,
        boolean binary) {
    /** First of the test accounts that {@code exchange run} sets up. */
    public static final int FIRST_TEST_ACCOUNT = 1001;

    /** A special rate value that makes the load measure, at start-up, which rate the machine can sustain. */
    public static final int MEASURED_RATE = 0;

    /**
     * Creates the settings for a REST-only load with three clients per account, at {@code rate} requests per second.
     */
    public static LoadSettings of(final String name, final int accounts, final int rate, final long seed) {
        return new LoadSettings(name, FIRST_TEST_ACCOUNT, accounts, 3, rate, 4, seed, false);
    }

    /** The number of clients of all accounts together. */
    public int clients() {
        return accounts * clientsPerAccount;
    }

    /** Returns a copy that also sends writes over the binary port. */
    public LoadSettings withBinary() {
        return new LoadSettings(name, firstAccount, accounts, clientsPerAccount, rate, inFlight, seed, true);
    }

    /** Returns a copy with a different first account. */
    public LoadSettings from(final int account) {
        return new LoadSettings(name, account, accounts, clientsPerAccount, rate, inFlight, seed, binary);
    }

    /** Returns a copy with a different rate. */
    public LoadSettings at(final int newRate) {
        return new LoadSettings(name, firstAccount, accounts, clientsPerAccount, newRate, inFlight, seed, binary);
    }

    @Override
    public String toString() {
        return rate + " requests/s of " + accounts + " accounts with " + clientsPerAccount + " clients each";
    }
}
