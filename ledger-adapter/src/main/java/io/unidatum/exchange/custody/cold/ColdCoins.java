package io.unidatum.exchange.custody.cold;

import io.unidatum.exchange.custody.blocks.CoinRecords;
import io.unidatum.exchange.custody.blocks.OpeningCoins;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.bitcoin.KeyOrigin;
import io.unidatum.exchange.network.bitcoin.Psbt;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds the PSBT that returns coins from the cold address on Bitcoin. Calls block. */
final class ColdCoins {
    private static final String COINS = """
            SELECT coin_id, block_height FROM network_coins
            WHERE network = ? AND account_id = ? AND spent_height IS NULL AND NOT is_mined
            ORDER BY units DESC LIMIT 500""";
    private static final String STORED =
            "SELECT raw FROM network_cold_transactions WHERE network = ? AND transaction_id = ?";

    /** Extra vB allowed per input, in case the cold address is multisig. */
    private static final int MULTISIG_EXTRA_VBYTES = 40;

    private static final long DUST = 1_000;

    private final NetworkSettings settings;
    private final BitcoinChain chain;
    private final String cold;
    private final Database database;
    private final Consumer<String> warnings;

    private record Recorded(String id, long height) {}

    ColdCoins(final NetworkSettings settings, final Database database, final Consumer<String> warnings) {
        this.settings = settings;
        chain = BitcoinChain.of(settings.chain());
        cold = new Addresses(settings).cold();
        this.database = database;
        this.warnings = warnings;
    }

    /**
     * Returns a PSBT that spends the largest coins.
     *
     * @param key the cold address's key; null if it is not known.
     * @throws IllegalArgumentException if the cold address has insufficient funds, or another key.
     */
    String psbt(final String recipient, final long units, final KeyOrigin key) throws NodeException, SQLException {
        if (key != null && !key.address(chain).equals(cold)) {
            throw new IllegalArgumentException(
                    "this is the key of " + key.address(chain) + ", not of the cold address " + cold);
        }
        final BitcoinPayments node = new BitcoinPayments(settings);
        final long rate = node.feeRates().offer();
        final List<Recorded> coins = database.transact(connection -> Sql.list(
                connection,
                COINS,
                row -> new Recorded(row.getString(1), row.getLong(2)),
                settings.name(),
                CoinRecords.COLD));
        final List<BitcoinTransfer.Input> inputs = new ArrayList<>();
        final Map<String, Long> heights = new LinkedHashMap<>();
        long sum = 0;
        for (final Recorded coin : coins) {
            final long worth = node.spendable(coin.id(), cold);
            if (worth > 0) {
                inputs.add(new BitcoinTransfer.Input(coin.id(), worth, null));
                heights.put(coin.id().split(":")[0], coin.height());
                sum += worth;
            }
            final int size = BitcoinTransfer.size(inputs.size(), List.of(recipient, cold), chain);
            final long rest = sum - units - rate * (size + MULTISIG_EXTRA_VBYTES * inputs.size());
            if (rest >= 0) {
                final List<BitcoinTransfer.Output> outputs =
                        List.of(new BitcoinTransfer.Output(recipient, units), new BitcoinTransfer.Output(cold, rest));
                return Psbt.of(inputs, outputs.subList(0, rest < DUST ? 1 : 2), cold, key, previous(heights), chain);
            }
        }
        final boolean isOpened =
                database.transact(connection -> OpeningCoins.areLoaded(connection, settings.name(), cold));
        throw new IllegalArgumentException(
                "the cold address has only " + settings.coin().text(BigInteger.valueOf(sum)) + " for this and its fee"
                        + (isOpened
                                ? ""
                                : ", apart from any coins from before the exchange watched it."
                                        + " The ledger adapter has not"
                                        + " loaded those yet, and needs a node that serves scantxoutset"));
    }

    /** Returns the transactions with the given ids and block heights, and warns of each that cannot be found. */
    private List<byte[]> previous(final Map<String, Long> heights) throws SQLException {
        final List<byte[]> transactions = new ArrayList<>();
        for (final String id : heights.keySet()) {
            final byte[] stored = database.transact(
                    connection -> Sql.find(connection, STORED, row -> row.getBytes(1), settings.name(), id));
            Optional.ofNullable(stored).or(() -> read(id, heights.get(id))).ifPresent(transactions::add);
        }
        return transactions;
    }

    /** Reads a transaction that is not stored, from any node that still has its block. */
    private Optional<byte[]> read(final String id, final long height) {
        String problem = "it is not in that block";
        for (final Network node : NetworkFile.open(settings)) {
            try {
                final Optional<String> raw =
                        node.block(height).map(block -> block.coldTransactions().get(id));
                if (raw.isPresent()) {
                    return raw.map(HexFormat.of()::parseHex);
                }
            } catch (final NodeException ex) {
                problem = ex.getMessage();
            }
        }
        warnings.accept("The PSBT lacks transaction " + id + " of block " + height + " (" + problem + "). A hardware"
                + " wallet needs it: let the wallet program add it, or run this again with a node that has that block");
        return Optional.empty();
    }
}
