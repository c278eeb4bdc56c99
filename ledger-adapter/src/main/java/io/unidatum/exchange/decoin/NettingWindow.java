package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.TransferPlanner.Move;
import io.unidatum.exchange.decoin.TransferPlanner.Position;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Creates a batch in a single transaction: reads the ledger, plans the transfers, assigns nonces, signs and stores
 * them. It does not modify the wallet book, which the caller updates after the commit.
 */
final class NettingWindow {
    private final SettlementContext context;
    private final TransferSigner signer;
    private final WalletKeys keys;
    private final WalletBook book;
    private final BlockSpace space;
    private final WalletLayout layout;
    private final int chain;
    private long clearingTarget;

    NettingWindow(
            final SettlementContext context,
            final TransferSigner signer,
            final WalletBook book,
            final BlockSpace space,
            final WalletLayout layout,
            final int chain) {
        this.context = context;
        this.signer = signer;
        this.keys = new WalletKeys(signer);
        this.book = book;
        this.space = space;
        this.layout = layout;
        this.chain = chain;
    }

    /**
     * Creates the next batch.
     *
     * @param afterTradeId the last DEC trade that a batch covers.
     * @param previous what the previous window read, from which the wallets' current targets derive.
     * @return the changes to apply in memory after the commit.
     * @throws SQLException if it cannot be written.
     */
    WindowResult open(final Connection connection, final long afterTradeId, final LedgerReader.Extent previous)
            throws SQLException {
        final LedgerReader.Extent read = LedgerReader.extent(connection);
        final long sequence = read.sequence();
        final long afterSequence = previous.sequence();
        if (sequence < afterSequence) {
            throw new IllegalStateException(
                    "the ledger went back from sequence " + afterSequence + " to " + sequence + ": it was restored");
        }
        final Bookings bookings = Bookings.take(connection, chain);
        final Map<Integer, Long> targets = targets(connection, afterSequence, read);
        final TradeLeaves leaves = new TradeLeaves();
        // Other markets may have traded for days since the last DEC trade, so skip what has been searched already.
        final long searchedId = Math.max(afterTradeId, previous.tradeId());
        final long foundId = read.tradeId() > searchedId
                ? LedgerReader.trades(connection, searchedId, read.tradeId(), leaves)
                : searchedId;
        final long lastTradeId = leaves.count() == 0 ? afterTradeId : foundId;
        final List<Wallet> newWallets = newWallets(connection, targets);
        final List<Move> moves = plan(targets, newWallets, bookings);
        if (leaves.count() == 0 && moves.isEmpty()) {
            WalletRecords.update(connection, targets, Map.of());
            return new WindowResult(read, targets, clearingTarget, bookings, newWallets, lastTradeId, null);
        }
        final long nowMs = context.clock.time();
        final long[] ids = BatchRecords.nextIds(connection, moves.size());
        final byte[] root = leaves.root();
        final Batch batch = new Batch(
                ids[0],
                sequence,
                afterTradeId,
                lastTradeId,
                leaves.count(),
                root,
                leaves.oldestMs(),
                transfers(moves, newWallets, metadata(ids[0], sequence, root), ids, nowMs));
        BatchRecords.insert(connection, chain, batch, nowMs);
        TransferRecords.insert(connection, chain, batch.transfers(), nowMs);
        WalletRecords.update(connection, targets, nextNonces(batch.transfers()));
        return new WindowResult(read, targets, clearingTarget, bookings, newWallets, lastTradeId, batch);
    }

    /** Returns the wallet targets that have changed, and updates the clearing target. */
    private Map<Integer, Long> targets(final Connection connection, final long after, final LedgerReader.Extent read)
            throws SQLException {
        final long upTo = read.sequence();
        clearingTarget = book.clearingTarget();
        final Map<Integer, Long> targets = new LinkedHashMap<>();
        if (after < 0 || upTo > after && read.archivedSequence() > after) {
            final LedgerReader.Amounts totals = LedgerReader.totals(connection, layout);
            for (final Wallet wallet : book.wallets()) {
                if (!wallet.isClearing() && wallet.target() != 0) {
                    targets.put(wallet.id(), 0L);
                }
            }
            targets.putAll(totals.custody());
            clearingTarget = totals.clearing();
        } else if (upTo > after) {
            final LedgerReader.Amounts deltas = LedgerReader.deltas(connection, layout, after, upTo);
            deltas.custody()
                    .forEach((id, delta) -> targets.put(
                            id,
                            Math.addExact(book.contains(id) ? book.wallet(id).target() : 0, delta)));
            clearingTarget = Math.addExact(clearingTarget, deltas.clearing());
        }
        targets.entrySet()
                .removeIf(entry -> book.contains(entry.getKey())
                        && book.wallet(entry.getKey()).target() == entry.getValue());
        return targets;
    }

    /** Creates wallets for accounts that hold DEC for the first time. */
    private List<Wallet> newWallets(final Connection connection, final Map<Integer, Long> targets) throws SQLException {
        final List<Wallet> made = new ArrayList<>();
        for (final int id : targets.keySet()) {
            if (!book.contains(id)) {
                made.add(WalletRecords.create(connection, id, layout.path(id), signer));
            }
        }
        return made;
    }

    private List<Move> plan(final Map<Integer, Long> targets, final List<Wallet> newWallets, final Bookings bookings) {
        final Map<Integer, Long> booked = bookings.deltas(layout);
        final List<Position> positions = new ArrayList<>();
        final SeedChange.Phase phase = SeedChange.phase(book);
        final Set<Wallet> candidates = new LinkedHashSet<>(book.activeWallets());
        Stream.concat(targets.keySet().stream(), booked.keySet().stream())
                .filter(book::contains)
                .forEach(id -> candidates.add(book.wallet(id)));
        for (final Wallet wallet : candidates) {
            addPosition(positions, wallet, targets, booked, phase.isToBeEmptied(wallet));
        }
        for (final Wallet wallet : newWallets) {
            addPosition(positions, wallet, targets, booked, false);
        }
        final List<Move> moves =
                TransferPlanner.plan(positions, clearingTarget, space.forTransfers(), context.developmentFunding);
        return moves.subList(0, Math.min(moves.size(), Math.max(0, context.maxPending - book.openCount())));
    }

    /** Skips custody wallets that already hold their target. */
    private static void addPosition(
            final List<Position> positions,
            final Wallet wallet,
            final Map<Integer, Long> targets,
            final Map<Integer, Long> booked,
            final boolean isToBeEmptied) {
        final boolean isClearing = wallet.isClearing() && !isToBeEmptied;
        final long target =
                wallet.isClearing() || isToBeEmptied ? 0 : targets.getOrDefault(wallet.id(), wallet.target());
        final long have = wallet.have() + booked.getOrDefault(wallet.id(), 0L);
        if (isClearing || target != have) {
            positions.add(new Position(wallet.id(), isClearing, target, have, wallet.spendable()));
        }
    }

    private static Map<Integer, Long> nextNonces(final List<OpenTransfer> transfers) {
        final Map<Integer, Long> nonces = new LinkedHashMap<>();
        for (final OpenTransfer transfer : transfers) {
            if (transfer.sender() != null) {
                nonces.merge(transfer.sender().id(), transfer.nonce() + 1, Math::max);
            }
        }
        return nonces;
    }

    private List<OpenTransfer> transfers(
            final List<Move> moves,
            final List<Wallet> newWallets,
            final SortedMap<String, Object> metadata,
            final long[] ids,
            final long nowMs) {
        final Map<Integer, Long> nonces = new HashMap<>();
        final List<OpenTransfer> transfers = new ArrayList<>();
        for (final Move move : moves) {
            final long id = ids[transfers.size() + 1];
            final Wallet sender = move.from() == TransferPlanner.SYSTEM ? null : book.wallet(move.from());
            final Wallet recipient = wallet(move.to(), newWallets);
            // Identical unsigned transfers would share a transaction id, so use the unique transfer id as their nonce.
            final long nonce =
                    sender == null ? id : nonces.merge(sender.id(), sender.nextNonce(), (last, first) -> last + 1);
            final Transfer transfer = new Transfer(
                    sender == null ? Transfer.SYSTEM : sender.address(),
                    recipient.address(),
                    move.amount(),
                    metadata,
                    nonce,
                    TimeUnit.MILLISECONDS.toSeconds(nowMs));
            transfers.add(new OpenTransfer(
                    id,
                    ids[0],
                    sender,
                    recipient,
                    move.amount(),
                    nonce,
                    transfer.id(),
                    sender == null ? transfer.unsignedBody() : keys.signedBody(transfer, sender),
                    OpenTransfer.State.PREPARED,
                    0));
        }
        return transfers;
    }

    private Wallet wallet(final int id, final List<Wallet> newWallets) {
        for (final Wallet wallet : newWallets) {
            if (wallet.id() == id) {
                return wallet;
            }
        }
        return book.wallet(id);
    }

    private static SortedMap<String, Object> metadata(final long batchId, final long sequence, final byte[] root) {
        final SortedMap<String, Object> metadata = new TreeMap<>();
        metadata.put("batch", batchId);
        metadata.put("fee", 0L);
        metadata.put("sequence", sequence);
        if (root != null) {
            metadata.put("root", HexFormat.of().formatHex(root));
        }
        return metadata;
    }
}
