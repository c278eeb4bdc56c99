package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderEncoder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes the whole state at once, in its canonical order. It defines the state hash, and the bytes that a
 * {@link SnapshotCapture} must reproduce. Allocates.
 */
public final class SnapshotWriter {
    static final int FIRST_VERSION = 1;

    /** The first snapshot version with API key expiry and network restrictions. */
    static final int WITH_KEY_TERMS = 4;

    /** The first snapshot version with sub-accounts. */
    static final int WITH_FIRMS = 6;

    static final int WITH_LASTING_STOPS = 7;
    static final int WITH_CAPACITY = 8;
    static final int WITH_SENDERS = 9;
    static final int WITH_DEADLINES = 10;
    static final int WITH_REFERENCE_PRICES = 11;
    static final int WITH_KEY_OWNERS = 11;

    private static final int WITH_LISTS_AND_LIMITS = 5;

    private final ExchangeState state;
    private final JournalFramer framer;

    public SnapshotWriter(final ExchangeState state, final JournalFramer framer) {
        this.state = state;
        this.framer = framer;
    }

    /** Writes everything but SnapshotEnd and returns the state's hash. */
    public long write(final SnapshotMessageSink sink) {
        return writeState(sink).hash();
    }

    public void writeWithEnd(final SnapshotMessageSink sink) {
        final SnapshotOutput output = writeState(sink);
        output.end(output.count(), output.hash());
    }

    /** Writes the part of the state whose size does not depend on customer activity. */
    public void writeSummary(final SnapshotOutput output) {
        writeRegistries(output);
        if (output.version() >= 3) {
            new WithdrawalSnapshotWriter(state, output).rulesAndCounter(state.withdrawals);
            new RetentionSnapshotWriter(output).write(state.retention);
        }
        new FeeSnapshot(state).writeSchedule(output);
        PurgeSnapshot.write(output, state);
    }

    private void writeRegistries(final SnapshotOutput output) {
        writeHeader(output);
        CapacitySnapshot.write(output, state);
        final RegistrySnapshotWriter registries = new RegistrySnapshotWriter(output);
        registries.feeTiers(state.fees);
        state.assets.sorted().forEach(registries::asset);
        state.instruments.sorted().forEach(each -> registries.instrument(each, state.deadlines.instruments.time(each)));
        state.principals.sorted().forEach(registries::principal);
    }

    private SnapshotOutput writeState(final SnapshotMessageSink sink) {
        final SnapshotOutput output = new SnapshotOutput(sink, version());
        writeRegistries(output);
        final AccountSnapshotWriter accounts = new AccountSnapshotWriter(state, output);
        final int[] allAccounts = state.accounts.sorted();
        Arrays.stream(allAccounts).forEach(each -> accounts.account(each, state.deadManTimers.deadline(each)));
        state.apiKeys.sorted().forEach(new RegistrySnapshotWriter(output)::apiKey);
        Arrays.stream(allAccounts).forEach(account -> accounts.balances(account, state.assets));
        final OrderSnapshotWriter orders = new OrderSnapshotWriter(state, output);
        final List<Integer> listed = state.hasOrderLists() ? ListSnapshot.orders(state, allAccounts) : List.of();
        final Map<Instrument, List<Integer>> pending = listed.stream()
                .filter(order -> state.orders.has(order, OrderFlag.PENDING))
                .sorted(Comparator.comparingLong(state.orders::id))
                .collect(Collectors.groupingBy(state.orders::instrument));
        state.instruments.sorted().forEach(each -> orders.orders(each, pending.getOrDefault(each, List.of())));
        CapacitySnapshot.writeDeposits(output, state.deposits.image());
        new RequestSnapshotWriter(output).requests(state.requests);
        final ProtectionSnapshotWriter protections = new ProtectionSnapshotWriter(state, output);
        final List<AccountPosition> positions = state.positions.sorted();
        positions.stream().filter(AccountPosition::hasPositionOrLimits).forEach(protections::position);
        Arrays.stream(allAccounts).forEach(protections::connections);
        if (output.version() >= 3) {
            new WithdrawalSnapshotWriter(state, output).withdrawals(state.withdrawals, state.time());
            new RetentionSnapshotWriter(output).write(state.retention);
        }
        new SpendingSnapshot(state).write(output, allAccounts);
        listed.forEach(order -> ListSnapshot.write(state, output, order));
        new FeeSnapshot(state).write(output);
        new MakerSnapshot(state).write(output, positions);
        Arrays.stream(allAccounts).filter(state.deadManTimers::coversFirm).forEach(accounts::firmTimer);
        new SenderSnapshot(state).write(output);
        PurgeSnapshot.write(output, state);
        Arrays.stream(allAccounts).forEach(accounts::backEnd);
        return output;
    }

    /**
     * Returns the snapshot version, which follows the encoding version so that replaying an old log yields the same
     * state hashes. Snapshot versions 1 to 11 start at encoding versions 1, 2, 3, 5, 7, 8, 9, 10, 11, 12 and 14.
     */
    public int version() {
        if (state.hasReferencePrices()) {
            return WITH_REFERENCE_PRICES;
        }
        if (state.hasDeadlines()) {
            return WITH_DEADLINES;
        }
        if (state.hasGroups()) {
            return WITH_SENDERS;
        }
        if (state.hasCapacityLimits()) {
            return WITH_CAPACITY;
        }
        if (state.hasLastingStops()) {
            return WITH_LASTING_STOPS;
        }
        if (state.hasFirms()) {
            return WITH_FIRMS;
        }
        if (state.hasOrderLists()) {
            return WITH_LISTS_AND_LIMITS;
        }
        return state.hasApiKeyTerms() ? WITH_KEY_TERMS : Math.min(state.encodingVersion(), WITH_KEY_TERMS - 1);
    }

    private void writeHeader(final SnapshotOutput output) {
        final SnapshotHeaderEncoder encoder = new SnapshotHeaderEncoder();
        encoder.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .snapshotVersion(output.version())
                .encodingVersion(state.encodingVersion())
                .initialised(state.initialised() ? BooleanType.TRUE : BooleanType.FALSE)
                .lastSequence(framer.lastSequence())
                .chainHash(framer.chainHash())
                .journalPosition(framer.position())
                .time(state.time())
                .nextOrderId(state.nextOrderId())
                .nextTradeId(state.nextTradeId());
        state.clusterName.write(output.buffer(), encoder.offset() + SnapshotHeaderEncoder.clusterNameEncodingOffset());
        output.emit(SnapshotHeaderEncoder.BLOCK_LENGTH);
    }
}
