package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.WindowInput.Reach;
import io.unidatum.exchange.ledger.events.DecTrade;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds what has changed since the previous window. That normally comes from the journal's tail, ahead of the ledger.
 * A session's first window, and one that the tail does not reach back to, read the ledger's balances instead.
 */
record WindowReader(JournalTail tail, WalletBook book, int chain) {
    /**
     * Reads a window's input in its transaction.
     *
     * @param checksLedger whether to read the ledger's position and its bookings, or to assume that they are unchanged.
     */
    WindowInput read(final Connection connection, final Reach previous, final boolean checksLedger)
            throws SQLException {
        final long ledger = checksLedger ? LedgerReader.sequence(connection) : previous.ledgerSequence();
        if (ledger < previous.ledgerSequence()) {
            throw new IllegalStateException("the ledger went back from sequence " + previous.ledgerSequence() + " to "
                    + ledger + ": it was restored");
        }
        final Bookings bookings = checksLedger ? Bookings.take(connection, chain) : Bookings.NONE;
        final Optional<JournalTail.Run> run = tail.take(previous.sequence(), ledger);
        if (run.isEmpty() && ledger > previous.sequence()) {
            return fromLedger(connection, previous, ledger, bookings);
        }
        return fromJournal(run.orElse(new JournalTail.Run(previous.sequence(), List.of())), previous, ledger, bookings);
    }

    private WindowInput fromJournal(
            final JournalTail.Run run, final Reach previous, final long ledger, final Bookings bookings) {
        final Map<Integer, Long> targets = new LinkedHashMap<>();
        final TradeLeaves leaves = new TradeLeaves(previous.lastTradeId());
        for (final JournalTail.Change change : run.changes()) {
            if (change instanceof JournalTail.Booking booking) {
                add(targets, booking.account(), booking.amount());
            } else if (change instanceof JournalTail.Trade traded) {
                final DecTrade trade = traded.trade();
                add(targets, trade.makerAccount(), trade.makerAmount());
                add(targets, trade.takerAccount(), trade.takerAmount());
                add(targets, ReservedAccounts.FEES, trade.feeAmount());
                leaves.add(trade);
            }
        }
        final Long clearing = targets.remove(WalletLayout.CLEARING);
        return new WindowInput(
                new Reach(run.sequence(), ledger, leaves.lastTradeId(), previous.searchedTradeId()),
                changed(targets),
                clearing == null ? book.clearingTarget() : clearing,
                bookings,
                leaves);
    }

    private void add(final Map<Integer, Long> targets, final long account, final long amount) {
        if (amount != 0) {
            final int id = book.layout().walletOf(account);
            targets.put(id, Math.addExact(targets.computeIfAbsent(id, this::target), amount));
        }
    }

    private long target(final int id) {
        if (id == WalletLayout.CLEARING) {
            return book.clearingTarget();
        }
        return book.contains(id) ? book.wallet(id).target() : 0;
    }

    private WindowInput fromLedger(
            final Connection connection, final Reach previous, final long ledger, final Bookings bookings)
            throws SQLException {
        final Map<Integer, Long> targets = new LinkedHashMap<>();
        for (final Wallet wallet : book.wallets()) {
            if (!wallet.isClearing() && wallet.target() != 0) {
                targets.put(wallet.id(), 0L);
            }
        }
        final LedgerReader.Amounts totals = LedgerReader.totals(connection, book.layout());
        targets.putAll(totals.custody());
        final TradeLeaves leaves = new TradeLeaves(previous.lastTradeId());
        // Other markets may have traded for days since the last DEC trade, so skip what has been searched already.
        final long searchedId = Math.max(previous.lastTradeId(), previous.searchedTradeId());
        final long newestId = LedgerReader.newestTradeId(connection);
        if (newestId > searchedId) {
            LedgerReader.trades(connection, searchedId, newestId, leaves);
        }
        return new WindowInput(
                new Reach(ledger, ledger, leaves.lastTradeId(), newestId),
                changed(targets),
                totals.clearing(),
                bookings,
                leaves);
    }

    private Map<Integer, Long> changed(final Map<Integer, Long> targets) {
        targets.entrySet()
                .removeIf(entry -> book.contains(entry.getKey()) && target(entry.getKey()) == entry.getValue());
        return targets;
    }
}
