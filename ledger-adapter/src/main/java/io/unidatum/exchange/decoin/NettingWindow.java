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
 * Creates a batch in a single transaction: plans the transfers, assigns nonces, signs and stores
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
     * @param afterTradeId the last DEC trade that an earlier batch covers.
     * @return the changes to apply in memory after the commit.
     * @throws SQLException if it cannot be written.
     */
    WindowResult open(final Connection connection, final long afterTradeId, final WindowInput input)
            throws SQLException {
        final Map<Integer, Long> targets = input.targets();
        final TradeLeaves leaves = input.leaves();
        final List<Wallet> newWallets = newWallets(connection, targets);
        final List<Move> moves = plan(input, newWallets);
        if (leaves.count() == 0 && moves.isEmpty()) {
            WalletRecords.update(connection, targets, Map.of());
            return new WindowResult(input, newWallets, null);
        }
        final long nowMs = context.clock.time();
        final long sequence = input.reach().sequence();
        final long[] ids = BatchRecords.nextIds(connection, moves.size());
        final byte[] root = leaves.root();
        final Batch batch = new Batch(
                ids[0],
                sequence,
                afterTradeId,
                leaves.lastTradeId(),
                leaves.count(),
                root,
                leaves.oldestMs(),
                transfers(moves, newWallets, metadata(ids[0], sequence, root), ids, nowMs));
        BatchRecords.insert(connection, chain, batch, nowMs);
        TransferRecords.insert(connection, chain, batch.transfers(), nowMs);
        WalletRecords.update(connection, targets, nextNonces(batch.transfers()));
        return new WindowResult(input, newWallets, batch);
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

    private List<Move> plan(final WindowInput input, final List<Wallet> newWallets) {
        final Map<Integer, Long> targets = input.targets();
        final Map<Integer, Long> booked = input.bookings().deltas(layout);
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
        final long budget = space.forTransfers();
        final int room = Math.max(0, context.maxPending - book.openCount());
        final List<Move> moves =
                TransferPlanner.plan(positions, input.clearingTarget(), budget, context.developmentFunding);
        if (mayChain()) {
            final List<Move> chained = TransferChain.of(moves, positions, budget);
            // Part of a chain would leave a wallet further from its target than before.
            if (chained.size() <= room) {
                return chained;
            }
        }
        return moves.subList(0, Math.min(moves.size(), room));
    }

    /** DEC must not pass through another customer's own wallet, nor through one whose seed may have been stolen. */
    private boolean mayChain() {
        return !layout.isSegregated() && book.oldWallets() == 0;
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
                    OpenTransfer.Kind.SETTLEMENT,
                    id,
                    ids[0],
                    sender,
                    recipient,
                    move.amount(),
                    nonce,
                    transfer.id(),
                    sender == null ? transfer.unsignedBody() : keys.signedBody(transfer, sender),
                    OpenTransfer.State.PREPARED,
                    0,
                    0,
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
