package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.Role;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Checks, before any node runs, that the nodes will accept the commands that finish a take-over. Changes nothing. */
final class PromotionChecks {
    private static final String HAS_ROLE =
            "SELECT EXISTS (SELECT FROM principals WHERE public_key = ? AND role = ? AND enabled)";

    private PromotionChecks() {}

    /**
     * Returns the reason, if any, why the nodes would reject the commands. Standbys do not run the state machine, so
     * this queries the ledger.
     */
    static Optional<String> rejection(
            final DataSource database, final byte[] operatorKey, final List<byte[]> gatewayKeys) throws SQLException {
        try (Connection connection = database.getConnection()) {
            if (!isOperator(connection, operatorKey)) {
                return Optional.of("OPERATOR_KEY_FILE is not the key of an enabled operator");
            }
            for (final byte[] key : gatewayKeys) {
                if (isOperator(connection, key)) {
                    return Optional.of("--gateway-key is the key of an operator, who would lose that role");
                }
            }
            return Optional.empty();
        }
    }

    /** Fails if the nodes' responses could not reach this process. */
    static void requireReachable(final String ownHost, final List<MemberEndpoints> members) throws IOException {
        if (!isLocal(ownHost)
                || InetAddress.getByName(ownHost).isLoopbackAddress()
                        && members.stream().noneMatch(member -> isLocal(member.host()))) {
            throw new UserError("the nodes could not respond to " + ownHost
                    + ": set BIND_HOST or OWN_HOST to the address at which they reach this machine");
        }
    }

    private static boolean isOperator(final Connection connection, final byte[] key) throws SQLException {
        return Sql.is(connection, HAS_ROLE, key, Role.OPERATOR.value());
    }

    private static boolean isLocal(final String host) {
        try {
            new DatagramSocket(0, InetAddress.getByName(host)).close();
            return true;
        } catch (final IOException ex) {
            return false;
        }
    }
}
