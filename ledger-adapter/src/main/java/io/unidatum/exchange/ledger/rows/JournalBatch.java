package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;
import org.postgresql.PGConnection;

/**
 * The rows of a run of journal frames, and the journal points before and after them. Filled by the follower, then
 * sealed and handed over to the writer; belongs to one thread at a time.
 */
public final class JournalBatch {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    public final BatchOrderRows orders = new BatchOrderRows();
    public final BalanceRows balances = new BalanceRows();
    public final DoubleEntryRows ledger = new DoubleEntryRows();
    public final PositionRows positions = new PositionRows();
    public final CandleRows candles = new CandleRows();
    public final ReferenceRows reference = new ReferenceRows();
    public final CopyRows trades = new CopyRows(
            "trades",
            "trade_id",
            "sequence",
            "instrument_id",
            "instrument_sequence",
            "price",
            "quantity",
            "notional",
            "maker_order_id",
            "taker_order_id",
            "maker_account",
            "taker_account",
            "maker_fee",
            "taker_fee",
            "traded_at",
            "taker_side",
            "kind",
            "volume");
    public final CopyRows amendments = new CopyRows(
            "order_amendments",
            "sequence",
            "order_id",
            "account_id",
            "old_price",
            "new_price",
            "old_leaves",
            "new_leaves",
            "new_quantity",
            "actor",
            "amended_at",
            "request_id",
            "priority_kept",
            "new_stop_price");
    public final CopyRows reductions = new CopyRows(
            "order_reductions", "sequence", "order_id", "account_id", "quantity", "leaves", "reduced_at", "reason");
    public final CopyRows firstPrices = new CopyRows("order_first_prices", "order_id", "price", "stop_price");
    public final CopyRows auctions = new CopyRows(
            "auctions",
            "sequence",
            "instrument_id",
            "instrument_sequence",
            "price",
            "volume",
            "surplus",
            "uncrossed_at");
    public final CopyRows deposits = new CopyRows(
            "deposits",
            "deposit_id",
            "account_id",
            "asset_id",
            "amount",
            "sequence",
            "actor",
            "credited_at",
            "request_id",
            "reference",
            "label");
    private final CopyRows audit = new CopyRows(
            "admin_audit", "sequence", "occurred_at", "event", "account_id", "actor", "request_id", "details");
    public final CopyRows stateHashes =
            new CopyRows("state_hashes", "sequence", "state_hash", "algorithm", "recorded_at");

    /** Set if the batch has an event other than routine trading, which another process may be waiting for. */
    public boolean isUrgent;

    /** Set if the batch has a trade that was reported to the {@code DecListener}. */
    public boolean hasDecTrade;

    private final CopyRows[] records = {amendments, reductions, firstPrices, auctions, deposits, audit, stateHashes};
    private StartPoint origin;
    private JournalPoint start;
    private JournalPoint lastFrame;
    private JournalPoint end;
    private long lastTimeNs;
    private boolean isSealed;
    private final LongHashSet days = new LongHashSet();
    private long lastDay = Long.MIN_VALUE;

    /** Clears the batch for the events after {@code newStart}. */
    public void begin(final StartPoint newOrigin, final JournalPoint newStart) {
        orders.clear();
        balances.clear();
        ledger.clear();
        positions.clear();
        candles.clear();
        days.clear();
        lastDay = Long.MIN_VALUE;
        reference.clear();
        trades.clear();
        for (final CopyRows table : records) {
            table.clear();
        }
        origin = newOrigin;
        start = newStart;
        lastFrame = newStart;
        end = newStart;
        lastTimeNs = 0;
        isSealed = false;
        isUrgent = false;
        hasDecTrade = false;
    }

    /** Records the end of a frame. */
    public void frameEnd(final JournalPoint behindFrame, final long timeNs) {
        lastFrame = end;
        end = behindFrame;
        lastTimeNs = timeNs;
        final long day = Math.floorDiv(timeNs, DAY_NS);
        if (day != lastDay) {
            lastDay = day;
            days.add(day);
        }
    }

    /**
     * Adds an audit row.
     *
     * @param accountId the affected account; null if there is none.
     * @param origin the actor and request; null or zeros if the exchange itself made the change.
     */
    public void audit(
            final long sequence,
            final long timeNs,
            final Long accountId,
            final OriginDecoder origin,
            final AuditDetails details) {
        audit.row().putLong(sequence).putTime(timeNs).putText(details.event());
        if (accountId == null) {
            audit.putNull();
        } else {
            audit.putLong(accountId);
        }
        if (origin == null) {
            audit.putLong(0).putUuid(0, 0);
        } else {
            audit.putLong(origin.actor()).putUuid(origin.requestIdHigh(), origin.requestIdLow());
        }
        audit.putJson(details.json());
    }

    /** Encodes the rows for sending, after the last event. Idempotent. */
    public void seal() {
        if (isSealed) {
            return;
        }
        isSealed = true;
        orders.seal();
        balances.seal();
        candles.seal();
    }

    /** The number of rows that the batch will touch, apart from those that the compact layout derives. */
    public int rows() {
        int rows = orders.size() + balances.size() + ledger.size() + reference.size() + trades.size();
        for (final CopyRows table : records) {
            rows += table.size();
        }
        return rows + positions.size() + candles.size();
    }

    /** Whether no frame has ended in the batch. */
    public boolean isEmpty() {
        return end.equals(start);
    }

    /** Returns the point at which reading started, as passed to {@link #begin}. */
    public StartPoint origin() {
        return origin;
    }

    /** The point just before the batch's first event. */
    public JournalPoint start() {
        return start;
    }

    /** The point before the batch's last frame. */
    public JournalPoint lastFrame() {
        return lastFrame;
    }

    /** The point just after the batch's last event. */
    public JournalPoint end() {
        return end;
    }

    /** The cluster time of the batch's last frame, in ns. */
    public long lastTimeNs() {
        return lastTimeNs;
    }

    /** Returns the epoch days, in cluster time, on which the batch's rows fall. */
    public LongHashSet days() {
        return days;
    }

    /** Writes the new trades. */
    public void writeTrades(final Connection connection) throws SQLException {
        trades.copyTo(connection.unwrap(PGConnection.class));
    }

    /**
     * Writes the append-only rows: amendments, reductions, first prices, auctions, deposits, audit and state hashes.
     */
    public void writeRecords(final Connection connection) throws SQLException {
        final PGConnection postgres = connection.unwrap(PGConnection.class);
        for (final CopyRows table : records) {
            table.copyTo(postgres);
        }
    }
}
