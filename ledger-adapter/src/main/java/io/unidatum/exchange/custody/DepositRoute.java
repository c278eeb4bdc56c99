package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.address.Destination;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** An asset on a network, where customers pay it in. Thread safe. */
public interface DepositRoute {
    String network();

    String asset();

    /**
     * What holds for deposits, ready for JSON: {@code minimum}, the smallest one, and {@code confirmations}, the number
     * of blocks that it takes; null for as many as the network itself asks for.
     */
    Map<String, Object> terms();

    /** The blocks that a deposit of an amount takes; null for as many as the network itself asks for. */
    Integer confirmations(long amount);

    default boolean takesDeposits() {
        return true;
    }

    /** Whether a withdrawal of the asset can go there by this network. */
    default boolean pays(final Destination destination) {
        return true;
    }

    /** Where people can see a transaction; null if nowhere. */
    default String link(final String transaction) {
        return null;
    }

    /**
     * The address of an account that exists, recorded before it is handed out.
     *
     * @throws IOException if the keys are not there.
     */
    String address(Connection connection, int account) throws SQLException, IOException;
}
