package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Coin;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.UnspentScan;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the coins that the Bitcoin wallet and the cold address had before the exchange watched them. One node finds the
 * coins in the background, and all nodes must then confirm each. Not thread safe.
 */
public final class OpeningCoins implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpeningCoins.class);
    private static final String SUBJECT = "opening";
    private static final int COINS_PER_STEP = 100;
    private static final int RETRY_ROUNDS = 2;
    private static final long NOT_SERVED_RETRY_MS = TimeUnit.HOURS.toMillis(1);

    /** An address that is watched again later has to be loaded again. */
    private static final String FORGET =
            "DELETE FROM network_opened_addresses WHERE network = ? AND address <> ALL (?)";

    private static final String OPENED = "SELECT address FROM network_opened_addresses WHERE network = ?";
    private static final String OPEN =
            "INSERT INTO network_opened_addresses SELECT ?, unnest(?::text[]) ON CONFLICT DO NOTHING";

    /** The coin counts as funding by its own transaction and block, so reading that block later replaces both rows. */
    private static final String ADD = """
            WITH added AS (INSERT INTO network_coins
                (network, coin_id, address, account_id, units, is_mined, block_height)
              VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING *)
            INSERT INTO network_flows AS f (network, transaction_id, asset, block_height, reserve)
            SELECT network, split_part(coin_id, ':', 1), ?, block_height, units FROM added
            ON CONFLICT (network, transaction_id, asset) DO UPDATE SET reserve = f.reserve + excluded.reserve""";

    private static final String DISCARD_TOTALS = "DELETE FROM network_totals WHERE network = ? AND block_height >= ?";

    private NetworkSession checkedIn;
    private List<String> addresses = List.of();
    private AsyncRequest<UnspentScan> request;
    private int loaded;
    private long nextMs = Long.MIN_VALUE;

    /** Whether the earlier coins of an address have been loaded. */
    public static boolean areLoaded(final Connection connection, final String network, final String address)
            throws SQLException {
        return Sql.list(connection, OPENED, row -> row.getString(1), network).contains(address);
    }

    /**
     * Runs one step. The scan of blocks must have reached the chain tip, so that it sees every later spending of a coin
     * that the nodes confirm now.
     */
    public int doWork(final NetworkSession session, final Head head, final long nowMs) throws SQLException {
        if (request == null && nowMs >= nextMs && checkedIn != session) {
            start(session);
        }
        if (request == null || !request.isDone()) {
            return 0;
        }
        try {
            final UnspentScan scan = request.get();
            return scan.height() <= head.height() ? load(session, scan) : 0;
        } catch (final NodeException ex) {
            onFailure(session, ex, nowMs);
            return 0;
        }
    }

    @Override
    public void close() {
        CloseHelper.close(request);
    }

    private void start(final NetworkSession session) throws SQLException {
        final List<String> own = session.own().all();
        session.change(FORGET, (Object) own.toArray(String[]::new));
        final List<String> opened = session.list(OPENED, row -> row.getString(1));
        final List<String> missing = own.stream()
                .filter(address -> !opened.contains(address))
                .distinct()
                .toList();
        addresses = missing;
        loaded = 0;
        if (missing.isEmpty()) {
            checkedIn = session;
        } else {
            request = new AsyncRequest<>(() -> UnspentScan.of(session.settings(), missing));
        }
    }

    private int load(final NetworkSession session, final UnspentScan scan) throws SQLException, NodeException {
        final NetworkSettings settings = session.settings();
        final List<BitcoinPayments> nodes = settings.nodes().stream()
                .map(node -> new BitcoinPayments(settings, List.of(node)))
                .toList();
        for (final int end = Math.min(scan.coins().size(), loaded + COINS_PER_STEP); loaded < end; loaded++) {
            final UnspentScan.Found found = scan.coins().get(loaded);
            final Coin coin = found.coin();
            if (coin.units() > 0
                    && found.height() <= scan.height()
                    && !AsyncRequest.each(nodes, node -> node.worth(coin.id(), coin.address()) == coin.units())
                            .contains(false)) {
                add(session, coin, found.height());
            }
        }
        if (loaded == scan.coins().size()) {
            session.change(OPEN, (Object) addresses.toArray(String[]::new));
            session.alerts().clear(SUBJECT);
            request = null;
            LOGGER.info(
                    "event=opening_coins_loaded network={} addresses={} coins={}", session.name(), addresses, loaded);
        }
        return 1;
    }

    private static void add(final NetworkSession session, final Coin coin, final long height) throws SQLException {
        final long owner = coin.address().equals(session.own().cold()) ? CoinRecords.COLD : CoinRecords.WALLET;
        final String asset = session.settings().coin().asset();
        session.database().change(connection -> {
            if (Sql.change(
                            connection,
                            ADD,
                            session.name(),
                            coin.id(),
                            coin.address(),
                            owner,
                            coin.units(),
                            coin.mined(),
                            height,
                            asset)
                    > 0) {
                Sql.change(connection, DISCARD_TOTALS, session.name(), height);
            }
        });
    }

    private void onFailure(final NetworkSession session, final NodeException failure, final long nowMs) {
        request = null;
        if (UnspentScan.isNotServed(failure)) {
            // btcd and most providers lack the method. That must not degrade a network whose addresses were empty.
            LOGGER.warn("event=opening_coins_unknown network={} reason=\"{}\"", session.name(), failure.getMessage());
            nextMs = nowMs + NOT_SERVED_RETRY_MS;
        } else {
            session.waits(
                    SUBJECT,
                    "earlier coins of the wallet and the cold address are not loaded yet: " + failure.getMessage());
            nextMs = nowMs + RETRY_ROUNDS * session.context().roundMs;
        }
    }
}
