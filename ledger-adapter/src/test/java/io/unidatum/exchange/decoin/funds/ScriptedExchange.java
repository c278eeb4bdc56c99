package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.DepositDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fake cluster and ledger for funding commands. It validates each command and writes the result to PostgreSQL,
 * immediately or after a simulated lag, and it survives adapter crashes. It ignores request ids, so only the deposit or
 * withdrawal id prevents a duplicate.
 */
public final class ScriptedExchange implements CommandGateway {
    static final int DEC = 1;
    static final int USD = 2;
    static final long HOUSE = 2;

    private final DataSource dataSource;
    private final Set<Long> accounts = new HashSet<>();
    private final Set<Integer> assets = new HashSet<>(Set.of(DEC));
    private final Map<Integer, Long> changedScales = new HashMap<>();
    private final Set<String> depositIds = new HashSet<>();
    private final Map<Long, Withdrawal> open = new HashMap<>();
    private final Deque<Rows> unwritten = new ArrayDeque<>();
    private final List<Booking> bookings = new ArrayList<>();
    private DecListener listener = DecListener.NONE;
    private long nextWithdrawal = 1;
    private long sequence = 10;
    private long deposits;
    private long ends;

    /**
     * The sequence up to which deposit ids have been evicted. It starts above 0, as in a long-running exchange, so that
     * every deposit requires a ledger lookup.
     */
    private long forgottenSequence = 1;

    private boolean lagging;
    private boolean away;
    private boolean isEndUnderstated;

    public ScriptedExchange(final DataSource dataSource) throws SQLException {
        this.dataSource = dataSource;
        write(connection -> {
            execute(connection, "INSERT INTO assets VALUES (1, 'DEC', 1, now()), (2, 'USD', 2, now())");
            execute(connection, "INSERT INTO instruments VALUES (1, 'DEC/USD', 1, 2, 1, 1, 1, 1, 1, 3, now(), now())");
            execute(
                    connection,
                    "INSERT INTO journal_position (consumer, sequence, position, chain_hash, frame_sequence,"
                            + " frame_position, frame_chain_hash) VALUES ('ledger', 10, 0, 0, 10, 0, 0)");
        });
    }

    /** Reports the journal to a listener, from the ledger's position on. */
    synchronized void follow(final DecListener newListener) {
        listener = newListener;
        final long written = sequence - unwritten.size();
        listener.onStart(written);
        bookings.stream().filter(booking -> booking.sequence() > written).forEach(this::report);
        listener.onComplete(sequence);
    }

    public synchronized long sequence() {
        return sequence;
    }

    public synchronized long deposits() {
        return deposits;
    }

    synchronized long ends() {
        return ends;
    }

    /** Sets whether the cluster is unreachable. */
    public synchronized void away(final boolean value) {
        away = value;
    }

    /** Sets whether writes to PostgreSQL are deferred. */
    public synchronized void lagging(final boolean value) {
        lagging = value;
        while (!lagging && !unwritten.isEmpty()) {
            write(unwritten.remove());
        }
    }

    /** Reports the ledger's position as the journal's end while it lags, as a concurrent caller may have read it. */
    public synchronized void understateJournalEnd() {
        isEndUnderstated = true;
    }

    /** Forgets the ids of all deposits so far, as the cluster does with old ones. */
    public synchronized void forgetDepositIds() {
        depositIds.clear();
        forgottenSequence = sequence;
    }

    /** Creates an asset that can be deposited. */
    public synchronized void createAsset(final int asset, final String name) {
        assets.add(asset);
        append(connection ->
                execute(connection, "INSERT INTO assets VALUES (" + asset + ", '" + name + "', 1, now())"));
    }

    /** Gives an asset another scale, which deposits are checked against from then on. */
    public synchronized void changeScale(final int asset, final long scale) {
        changedScales.put(asset, scale);
        append(connection -> execute(connection, "UPDATE assets SET scale = " + scale + " WHERE asset_id = " + asset));
    }

    public synchronized void createAccount(final long account) {
        accounts.add(account);
        append(connection ->
                execute(connection, "INSERT INTO accounts VALUES (" + account + ", 1, 0, 0, 0, 1, now(), now())"));
    }

    /** Books an operator's off-chain adjustment. */
    synchronized void book(final long account, final long amount) {
        announce(account, DEC, amount);
        append(connection -> move(connection, account, amount, 0));
    }

    /** Simulates a restore to a point before a deposit. */
    synchronized void forgetDeposit(final long account, final long amount, final String id) {
        depositIds.remove(id);
        announce(account, DEC, -amount);
        append(connection -> {
            move(connection, account, -amount, 0);
            forget(connection, "deposits WHERE deposit_id = decode('" + id + "', 'hex')");
        });
    }

    /** Simulates a restore to a point before a withdrawal that has since been paid. */
    public synchronized void forgetWithdrawal(final long account, final long amount, final long id) {
        announce(account, DEC, amount);
        append(connection -> {
            move(connection, account, amount, 0);
            forget(connection, "withdrawals WHERE withdrawal_id = " + id);
        });
    }

    private static void forget(final Connection connection, final String rows) throws SQLException {
        // Disable the triggers that make the tables append-only.
        execute(connection, "SET LOCAL session_replication_role = replica");
        execute(connection, "DELETE FROM " + rows);
        execute(connection, "SET LOCAL session_replication_role = origin");
    }

    /** Holds the amount and the fee, and returns the withdrawal's id. */
    public synchronized long requestWithdrawal(
            final long account, final int asset, final long amount, final long fee, final String address) {
        final long id = nextWithdrawal++;
        open.put(id, new Withdrawal(account, asset, amount, fee));
        append(connection -> {
            if (assets.contains(asset)) {
                move(connection, account, asset, -amount - fee, amount + fee);
            }
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO withdrawals (withdrawal_id,"
                    + " account_id, asset_id, amount, fee, address, state, requested_sequence, requested_at,"
                    + " request_id, actor) VALUES (?, ?, ?, ?, ?, ?, 1, ?, now(), gen_random_uuid(), 0)")) {
                insert.setLong(1, id);
                insert.setLong(2, account);
                insert.setInt(3, asset);
                insert.setLong(4, amount);
                insert.setLong(5, fee);
                insert.setString(6, address);
                insert.setLong(7, sequence);
                insert.executeUpdate();
            }
        });
        return id;
    }

    @Override
    public synchronized CommandResult execute(final AdapterCommand command, final RequestId id, final long timeoutNs) {
        if (away) {
            throw new CommandFailedException(CommandFailure.UNAVAILABLE);
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandRules.MAX_LENGTH]);
        command.encode(buffer, id, 0);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        if (header.templateId() == DepositDecoder.TEMPLATE_ID) {
            final DepositDecoder deposit = new DepositDecoder().wrapAndApplyHeader(buffer, 0, header);
            if (hasStaleScale(deposit)) {
                return answer(deposit.header().account(), RejectReason.DEPOSIT_NOT_CHECKED);
            }
            return answer(
                    deposit.header().account(),
                    deposit(
                            deposit.header().account(),
                            deposit.assetId(),
                            deposit.amount(),
                            bytes(deposit.depositId()),
                            deposit.checkedSequence(),
                            deposit.reference()));
        }
        final EndWithdrawalDecoder end = new EndWithdrawalDecoder().wrapAndApplyHeader(buffer, 0, header);
        return answer(
                end.header().account(),
                end(
                        end.header().account(),
                        end.withdrawalId(),
                        end.state(),
                        end.networkFee(),
                        bytes(end.transactionId()),
                        end.reason(),
                        end.reference()));
    }

    @Override
    public synchronized BalancesPage balances(final long cursor, final long timeoutNs) {
        if (away) {
            throw new CommandFailedException(CommandFailure.UNAVAILABLE);
        }
        return new BalancesPage(isEndUnderstated ? sequence - unwritten.size() : sequence, 0, 0, List.of());
    }

    @Override
    public long clusterTimeNs() {
        return System.currentTimeMillis() * 1_000_000;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    private boolean hasStaleScale(final DepositDecoder deposit) {
        final long scale = deposit.scale();
        final boolean isGiven = scale != 0 && scale != DepositDecoder.scaleNullValue();
        return isGiven && scale != changedScales.getOrDefault(deposit.assetId(), scale);
    }

    private RejectReason deposit(
            final long account,
            final int asset,
            final long amount,
            final byte[] depositId,
            final long checkedSequence,
            final String reference) {
        if (!accounts.contains(account)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!assets.contains(asset) || amount <= 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        final String hex = HexFormat.of().formatHex(depositId);
        if (depositIds.contains(hex)) {
            return RejectReason.DUPLICATE_DEPOSIT;
        }
        if (checkedSequence < forgottenSequence) {
            return RejectReason.DEPOSIT_NOT_CHECKED;
        }
        depositIds.add(hex);
        deposits++;
        announce(account, asset, amount);
        append(connection -> {
            move(connection, account, asset, amount, 0);
            try (PreparedStatement insert = connection.prepareStatement(
                    "INSERT INTO deposits VALUES (?, ?, ?, ?, ?, 0, now(), gen_random_uuid(), nullif(?, ''))")) {
                insert.setBytes(1, depositId);
                insert.setLong(2, account);
                insert.setInt(3, asset);
                insert.setLong(4, amount);
                insert.setLong(5, sequence);
                insert.setString(6, reference);
                insert.executeUpdate();
            }
        });
        return RejectReason.NONE;
    }

    /** Ends a withdrawal, on behalf of the adapter or an operator. */
    public synchronized RejectReason end(
            final long account,
            final long withdrawalId,
            final WithdrawalState state,
            final long networkFee,
            final byte[] transactionId,
            final String reason) {
        return end(account, withdrawalId, state, networkFee, transactionId, reason, "");
    }

    private RejectReason end(
            final long account,
            final long withdrawalId,
            final WithdrawalState state,
            final long networkFee,
            final byte[] transactionId,
            final String reason,
            final String reference) {
        final Withdrawal withdrawal = open.get(withdrawalId);
        if (withdrawal == null || withdrawal.account() != account) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        final boolean completed = state == WithdrawalState.COMPLETED;
        if (networkFee < 0 || networkFee > (completed ? withdrawal.fee() : 0)) {
            return RejectReason.INVALID_AMOUNT;
        }
        open.remove(withdrawalId);
        ends++;
        final long hold = withdrawal.amount() + withdrawal.fee();
        if (completed) {
            announce(account, withdrawal.asset(), -hold);
            announce(HOUSE, withdrawal.asset(), withdrawal.fee() - networkFee);
        }
        append(connection -> {
            if (assets.contains(withdrawal.asset())) {
                move(connection, account, withdrawal.asset(), completed ? 0 : hold, -hold);
                if (completed) {
                    move(connection, HOUSE, withdrawal.asset(), withdrawal.fee() - networkFee, 0);
                }
            }
            try (PreparedStatement update = connection.prepareStatement("UPDATE withdrawals SET state = ?,"
                    + " network_fee = ?, transaction_id = ?, reason = ?, ended_sequence = ?, ended_at = now(),"
                    + " reference = nullif(?, '') WHERE withdrawal_id = ?")) {
                update.setInt(1, completed ? 2 : 3);
                update.setLong(2, networkFee);
                update.setBytes(3, completed ? transactionId : null);
                update.setString(4, completed ? null : reason);
                update.setLong(5, sequence);
                update.setString(6, reference);
                update.setLong(7, withdrawalId);
                update.executeUpdate();
            }
        });
        return RejectReason.NONE;
    }

    /** Reports a change that the next event makes, if it is one of DEC. */
    private void announce(final long account, final int asset, final long amount) {
        if (asset == DEC) {
            final Booking booking = new Booking(sequence + 1, account, amount);
            bookings.add(booking);
            report(booking);
        }
    }

    private void report(final Booking booking) {
        listener.onBooking(booking.sequence(), booking.account(), booking.amount());
    }

    private void append(final Rows rows) {
        sequence++;
        listener.onComplete(sequence);
        final long at = sequence;
        final Rows all = connection -> {
            rows.write(connection);
            execute(connection, "UPDATE journal_position SET sequence = " + at);
        };
        if (lagging) {
            unwritten.add(all);
        } else {
            write(all);
        }
    }

    private void write(final Rows rows) {
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            rows.write(connection);
            connection.commit();
            connection.setAutoCommit(true);
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static void move(final Connection connection, final long account, final long available, final long held)
            throws SQLException {
        move(connection, account, DEC, available, held);
    }

    private static void move(
            final Connection connection, final long account, final int asset, final long available, final long held)
            throws SQLException {
        execute(
                connection,
                "INSERT INTO balances VALUES (" + account + ", " + asset + ", " + available + ", " + held
                        + ", 0) ON CONFLICT (account_id, asset_id) DO UPDATE SET"
                        + " available = balances.available + excluded.available, held = balances.held + excluded.held");
    }

    private static void execute(final Connection connection, final String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    private static byte[] bytes(final Hash256Decoder hash) {
        return ByteBuffer.allocate(32)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(hash.w0())
                .putLong(hash.w1())
                .putLong(hash.w2())
                .putLong(hash.w3())
                .array();
    }

    private CommandResult answer(final long account, final RejectReason reason) {
        return new CommandResult(
                0,
                0,
                account,
                0,
                reason,
                OrderStatus.NULL_VAL,
                CancelReason.NULL_VAL,
                false,
                0,
                0,
                0,
                0,
                0,
                sequence,
                sequence,
                0);
    }

    private record Booking(long sequence, long account, long amount) {}

    private record Withdrawal(long account, int asset, long amount, long fee) {}

    private interface Rows {
        void write(Connection connection) throws SQLException;
    }
}
