package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each DeCoin wallet's recorded balance is the sum of its recorded movements. The cursor is the last wallet
 * that was checked. The mark counts new chains and adopted transfers, since either invalidates the partial sums.
 */
record MovementScan(RunScope scope) implements Scan {
    private static final String RECEIVED =
            "SELECT recipient_wallet, chain, transfer_id, amount FROM settlement_transfers WHERE state = 'confirmed'";
    private static final String SENT = """
            SELECT sender_wallet, chain, transfer_id, amount + network_fee FROM settlement_transfers
            WHERE state = 'confirmed'""";
    private static final String REVISION = "SELECT ? + count(adopted_at) FROM settlement_adoptions";

    /** Sums can be carried over only up to the first open transfer, which may be confirmed later. */
    private static final String LAST_FINAL = """
            SELECT coalesce(min(transfer_id) - 1, 9223372036854775807) FROM settlement_transfers
            WHERE state IN ('prepared', 'pending', 'stuck')""";

    private static final String WALLETS = """
            SELECT w.wallet_id, w.kind || ' ' || w.kind_index, w.confirmed,
              (SELECT coalesce(sum(f.amount), 0) FROM settlement_external_flows f
                WHERE f.wallet_id = w.wallet_id AND f.chain = here.chain AND f.counts)
              + (SELECT coalesce(sum(d.amount), 0) FROM chain_deposits d
                WHERE w.kind = 'deposit' AND d.account_id = w.kind_index AND d.chain = here.chain
                  AND d.state = 'credited')
              + (SELECT coalesce(sum(t.amount), 0) FROM settlement_transfers t WHERE t.recipient_wallet = w.wallet_id
                AND t.chain = here.chain AND t.transfer_id > last_final AND t.state = 'confirmed')
              - (SELECT coalesce(sum(t.amount + t.network_fee), 0) FROM settlement_transfers t
                WHERE t.sender_wallet = w.wallet_id AND t.chain = here.chain AND t.transfer_id > last_final
                  AND t.state = 'confirmed')
            FROM (SELECT ?::integer AS chain, ?::bigint AS last_final) here, settlement_wallets w
            WHERE w.wallet_id > ? ORDER BY w.wallet_id LIMIT ?""";

    /** A wallet. {@code other} is the sum of the movements that the partial sums leave out. */
    private record Wallet(long id, String name, BigDecimal confirmed, BigDecimal other) {}

    private record Slice(long revision, List<Wallet> wallets, List<PartialSum> received, List<PartialSum> sent) {}

    @Override
    public String name() {
        return "decoin records";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) {
        progress.cursor = Integer.MIN_VALUE;
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final Slice slice = scope.read(connection -> read(connection, progress));
        progress.mark = slice.revision();
        progress.sums =
                Stream.concat(slice.received().stream(), slice.sent().stream()).toList();
        if (!PartialSum.areComplete(progress.sums)) {
            return false;
        }
        progress.sums = List.of();
        for (int i = 0; i < slice.wallets().size(); i++) {
            final Wallet wallet = slice.wallets().get(i);
            final BigDecimal moved = wallet.other()
                    .add(slice.received().get(i).amount())
                    .subtract(slice.sent().get(i).amount());
            if (moved.compareTo(wallet.confirmed()) != 0) {
                progress.findings.add(new Difference(
                        "records",
                        "wallet " + wallet.name(),
                        moved,
                        wallet.confirmed(),
                        "its recorded balance is not what the recorded transfers add up to: one is missing"));
            }
            progress.cursor = wallet.id();
        }
        return slice.wallets().size() < scope.size().keys();
    }

    private Slice read(final Connection connection, final ScanProgress progress) throws SQLException {
        final int chain = DecoinRecords.chain(connection);
        final long revision = Sql.number(connection, REVISION, chain);
        final long lastFinal = Sql.number(connection, LAST_FINAL);
        final List<Wallet> wallets = Sql.list(
                connection,
                WALLETS,
                row -> new Wallet(row.getLong(1), row.getString(2), row.getBigDecimal(3), row.getBigDecimal(4)),
                chain,
                lastFinal,
                progress.cursor,
                scope.size().keys());
        final List<PartialSum> carried = revision == progress.mark ? progress.sums : List.of();
        final int half = carried.size() / 2;
        final List<PartialSum> received = starts(wallets, chain, carried.subList(0, half));
        final List<PartialSum> sent = starts(wallets, chain, carried.subList(half, carried.size()));
        return new Slice(
                revision,
                wallets,
                PartialSum.advance(
                        connection, RECEIVED, received, lastFinal, scope.size().rows()),
                PartialSum.advance(
                        connection, SENT, sent, lastFinal, scope.size().rows()));
    }

    private static List<PartialSum> starts(
            final List<Wallet> wallets, final int chain, final List<PartialSum> carried) {
        final Map<Long, PartialSum> known =
                carried.stream().collect(Collectors.toMap(PartialSum::owner, PartialSum::reopened));
        return wallets.stream()
                .map(wallet -> known.getOrDefault(wallet.id(), PartialSum.empty(wallet.id(), chain)))
                .toList();
    }
}
