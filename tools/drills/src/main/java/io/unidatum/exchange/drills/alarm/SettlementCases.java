package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.Pauses;
import java.sql.SQLException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Alert cases for a DeCoin node that is down, jammed or reset, and for underfunded wallets. */
final class SettlementCases {
    private static final Pattern ADDRESS = Pattern.compile("DEC[0-9a-f]{40}");

    private SettlementCases() {}

    static AlarmCase deadNode() {
        return AlarmCase.when(
                        "kill -9 of the DeCoin node",
                        target -> target.killOnly("decoin-devnet"),
                        "SettlementWaits",
                        "ReconciliationUnfinished")
                .follow(
                        "the adapter's log says what was missing",
                        target -> target.awaitLogged("ledger", "clean=false"))
                .follow("start the node or correct `DECOIN_NODE_URL`", AlarmTestExchange::heal);
    }

    /** Jams the node and restarts it with an empty chain, which leaves the wallets without any customer funds. */
    static AlarmCase jammedNode() {
        return AlarmCase.when(
                        "the DeCoin node is jammed",
                        target -> {
                            target.restart("ledger", Map.of("DECOIN_DEVELOPMENT_FUNDING", "false"));
                            target.exchange().decoin().fault("jam=true");
                        },
                        "TransfersStuck")
                .follow(
                        "restart it; if it comes back empty, NEW_CHAIN",
                        target -> target.exchange().decoin().fault("restart=true"),
                        "SettlementStopped")
                .follow(
                        "UPDATE settlement_control SET resume = 'NEW_CHAIN'",
                        target -> new LedgerQueries(target.exchange())
                                .execute("UPDATE settlement_control SET resume = 'NEW_CHAIN'"),
                        "CustodyShortage",
                        "ReconciliationDifference",
                        "WithdrawalsPaused")
                .follow("send what is missing to the address in `/health`", SettlementCases::sendWhatIsMissing)
                .follow("two operators release the pause", SettlementCases::resumeWithdrawals);
    }

    private static void sendWhatIsMissing(final AlarmTestExchange target) {
        final JsonNode decoin = target.exchange().ledgerHealth().path("decoin");
        final Matcher address = ADDRESS.matcher(decoin.path("message").asText());
        if (!address.find()) {
            throw new IllegalStateException("/health names no address: " + decoin.path("message"));
        }
        target.note("/health says: " + decoin.path("message").asText());
        target.exchange()
                .decoin()
                .paySigned(address.group(), decoin.path("shortage").asLong());
    }

    private static void resumeWithdrawals(final AlarmTestExchange target) throws SQLException {
        Pauses.release(target.exchange(), "funded");
    }
}
