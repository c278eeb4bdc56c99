package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.address.Destination;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** An asset on a network through which customers can deposit it. Thread safe. */
public interface DepositRoute {
    String network();

    String asset();

    /**
     * Returns the deposit terms for JSON output, including {@code minimum} and {@code confirmations}. The latter is
     * null if a finalized block is required.
     */
    Map<String, Object> terms();

    /** Returns the confirmations required for an amount; null if a finalized block is required. */
    Integer confirmations(long amount);

    default boolean takesDeposits() {
        return true;
    }

    /** Whether this route can pay a withdrawal to the destination. */
    default boolean pays(final Destination destination) {
        return true;
    }

    /** Returns a transaction's block explorer URL; null if no explorer is configured. */
    default String link(final String transaction) {
        return null;
    }

    /**
     * Records and returns the deposit address of an existing account.
     *
     * @throws IOException if the keys are unavailable.
     */
    String address(Connection connection, int account) throws SQLException, IOException;
}
