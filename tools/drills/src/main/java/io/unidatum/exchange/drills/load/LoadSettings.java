package io.unidatum.exchange.drills.load;

/**
 * How an exchange is loaded.
 *
 * @param name of the load, which begins the ids of its requests: two loads of one exchange have two names.
 * @param clientsPerAccount that race each other.
 * @param rate requests a second, reads included; or {@link #MEASURED_RATE}.
 * @param inFlight most requests that one client has without an answer.
 * @param seed of what is sent; when, and who is first, the machine decides.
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

    /** Stands for a rate that the load chooses when it starts, by measuring what the machine sustains. */
    public static final int MEASURED_RATE = 0;

    /**
     * Accounts with three clients each, all over REST.
     *
     * @param rate requests a second.
     */
    public static LoadSettings of(final String name, final int accounts, final int rate, final long seed) {
        return new LoadSettings(name, FIRST_TEST_ACCOUNT, accounts, 3, rate, 4, seed, false);
    }

    /** The number of clients of all accounts together. */
    public int clients() {
        return accounts * clientsPerAccount;
    }

    /** The same load, with half of its writes over the binary port. */
    public LoadSettings withBinary() {
        return new LoadSettings(name, firstAccount, accounts, clientsPerAccount, rate, inFlight, seed, true);
    }

    /** The same load by other accounts, from the given one on. */
    public LoadSettings from(final int account) {
        return new LoadSettings(name, account, accounts, clientsPerAccount, rate, inFlight, seed, binary);
    }

    /** The same load at another rate. */
    public LoadSettings at(final int newRate) {
        return new LoadSettings(name, firstAccount, accounts, clientsPerAccount, newRate, inFlight, seed, binary);
    }

    @Override
    public String toString() {
        return rate + " requests/s of " + accounts + " accounts with " + clientsPerAccount + " clients each";
    }
}
