package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeEncoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.TransferDecoder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** The reference model of the exchange. It turns encoded commands into responses, events and snapshot messages. */
public final class ModelExchange implements ExchangeFacts {
    private static final long MAX_AHEAD = 30 * ModelState.SECOND;

    final ModelState state = new ModelState();
    final EventWriter writer = new EventWriter(state);
    final OrderEventWriter orderEvents = new OrderEventWriter(state, writer);
    final AdminEventWriter adminEvents = new AdminEventWriter(state, writer);
    final WithdrawalEventWriter withdrawalEvents = new WithdrawalEventWriter(state, writer);
    final ModelSpending spending = new ModelSpending(this);
    final ModelCollars collars = new ModelCollars();
    final ModelReferences references = new ModelReferences(state);
    final ModelTriggers triggers = new ModelTriggers(this);
    final ModelMatching matching = new ModelMatching(this);
    final ModelOrderRules rules = new ModelOrderRules(this);
    final ModelNewOrders newOrders = new ModelNewOrders(this);
    final ModelLists lists = new ModelLists(this);
    final ModelCancels cancels = new ModelCancels(this);
    final ModelPurges purges = new ModelPurges(this);
    final ModelOverdue overdue = new ModelOverdue(this);
    final ModelMarkets markets = new ModelMarkets(this);
    final ModelGeneralHalt generalHalt = new ModelGeneralHalt(this);
    final ModelListings listings = new ModelListings(this);
    final ModelAssets assets = new ModelAssets(this);
    final ModelSideCapacity sideCapacity = new ModelSideCapacity(state);
    final ModelFunds funds = new ModelFunds(this);
    final ModelAccounts accounts = new ModelAccounts(this);
    final ModelWithdrawals withdrawals = new ModelWithdrawals(this);
    final ModelRetention retention = new ModelRetention(state, writer);
    final ModelFirms firms = new ModelFirms(this);
    final ModelFees fees = new ModelFees(this);
    final ModelMakers makers = new ModelMakers(this);
    final ModelRequests requests = new ModelRequests();
    final ModelSenders senders = new ModelSenders(this);
    final ModelCapacity capacity = new ModelCapacity(this);
    private final ModelCommands commands = new ModelCommands(this);
    private final ModelGroups groups = new ModelGroups(this);
    private final ModelClock clock = new ModelClock(this);

    ModelOutcome outcome = new ModelOutcome();

    /** Creates an uninitialised exchange, which expects a Genesis command. */
    public ModelExchange() {}

    /**
     * Executes one command at the given cluster time.
     *
     * @param principal the authenticated key of the sending session.
     * @return the encoded response with its header; for a batch, the concatenated responses.
     */
    public byte[] onCommand(
            final long timestamp, final long clusterSessionId, final PrincipalKey principal, final byte[] bytes) {
        advance(timestamp);
        return respond(clusterSessionId, principal, bytes);
    }

    /** Advances to the given cluster time, runs the actions that are due, and cancels a slice of the purges. */
    public void onTimer(final long timestamp) {
        advance(timestamp, Long.MIN_VALUE);
        purges.runSlice();
    }

    /** Sets the threshold of purges and the size of their slices, so that short histories can have purges. */
    public void sliceSize(final int orders) {
        purges.threshold = orders;
        purges.sliceSize = orders;
        overdue.searchLimit = orders;
    }

    private void advance(final long timestamp) {
        advance(timestamp, state.time);
    }

    private void advance(final long timestamp, final long backlogUntil) {
        references.advanceTo(timestamp);
        state.time = Math.max(state.time, timestamp);
        requests.forget(state.time);
        outcome = new ModelOutcome();
        clock.run(backlogUntil);
    }

    /** Handles the closure of a cluster session at the given cluster time. */
    public void onSessionClosed(final long timestamp, final long clusterSessionId) {
        advance(timestamp);
        beginByItself();
        accounts.sessionClosed(clusterSessionId);
        triggers.drain();
        spending.announce();
    }

    /** Handles a new leadership term by extending client deadlines by the time since the last command. */
    public void onNewTerm(final long timestamp) {
        final long gap = timestamp - state.time;
        if (gap > 0) {
            state.time = timestamp;
            requests.prolong(gap);
            beginByItself();
            accounts.prolong(gap);
        }
    }

    /**
     * Returns the cluster time at which {@link #onTimer} next has work to do, or Long.MAX_VALUE if nothing is
     * scheduled.
     */
    public long nextDeadline() {
        return purges.isEmpty() ? clock.nextDeadline() : state.time;
    }

    /** The events since the last call, in order. */
    public List<ModelEvent> takeEvents() {
        return writer.take();
    }

    /** The whole state as messages of the snapshot's schema, in order. */
    public List<ModelMessage> snapshot() {
        return new ModelSnapshot(state, withdrawals.today(), retention, spending)
                .write(
                        capacity.snapshot(),
                        Stream.of(
                                        fees.snapshot(),
                                        makers.snapshot(),
                                        firms.snapshot(),
                                        senders.snapshot(),
                                        purges.snapshot())
                                .flatMap(messages -> messages));
    }

    /** The number of requests that are remembered. */
    public int rememberedRequests() {
        return requests.size();
    }

    @Override
    public long lastSequence() {
        return state.lastSequence;
    }

    @Override
    public long journalPosition() {
        return writer.endPosition();
    }

    @Override
    public int encodingVersion() {
        return state.encodingVersion;
    }

    @Override
    public long availableBase(final long account, final long instrument) {
        final ModelInstrument market = state.instruments.get(instrument);
        return market == null
                ? 0
                : state.available(state.accounts.get(account), market.base).longValueExact();
    }

    @Override
    public boolean hasAccount(final long id) {
        return state.accounts.containsKey(id);
    }

    @Override
    public List<OpenOrder> openOrders() {
        return state.orders(o -> true)
                .map(o -> new OpenOrder(
                        o.id, o.account.id, o.instrument.id, o.quantity, o.leaves, o.price, o.stop, o.clientOrderId))
                .toList();
    }

    @Override
    public long position(final long account, final long instrument) {
        final ModelAccount found = state.accounts.get(account);
        final ModelPosition position = found == null ? null : found.positions.get(instrument);
        return position == null ? 0 : position.quantity.longValueExact();
    }

    /**
     * The fields of an open order that history generators need.
     *
     * @param quantity the total quantity, including the filled part.
     * @param price the limit or protection price.
     * @param stop the stop price; 0 if there is none.
     * @param clientOrderId the client's id for the order; may be empty.
     */
    public record OpenOrder(
            long id,
            long account,
            long instrument,
            long quantity,
            long leaves,
            long price,
            long stop,
            String clientOrderId) {}

    /** The fields of an open withdrawal that history generators need. The fee is held in addition to the amount. */
    public record OpenWithdrawal(long id, long account, long fee) {}

    @Override
    public List<OpenWithdrawal> openWithdrawals() {
        return state.withdrawals.stream()
                .filter(w -> w.isOpen)
                .map(w -> new OpenWithdrawal(w.id, w.account.id, w.fee))
                .toList();
    }

    /** The fields of a sender that history generators need. */
    public record OpenSender(long epoch, long highestNumber) {}

    @Override
    public OpenSender newestSender(final long account, final long actor) {
        return senders.byEpoch.descendingMap().values().stream()
                .filter(sender -> sender.account == account && sender.actor == actor)
                .map(sender -> new OpenSender(sender.epoch, sender.highest()))
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean hasConnection(final long account, final long connectionId) {
        return hasAccount(account) && state.accounts.get(account).connections.containsKey(connectionId);
    }

    /** Starts a group of events that no command caused. */
    void beginByItself() {
        writer.begin(null);
        collars.begin(state);
    }

    /** Decodes a command and clears the outcome. */
    ModelCommand begin(final long clusterSessionId, final PrincipalKey principal, final byte[] bytes) {
        final ModelCommand command = new ModelCommand(bytes);
        command.clusterSessionId = clusterSessionId;
        command.role = state.roles.get(principal);
        outcome = new ModelOutcome();
        outcome.time = state.time;
        command.principal = principal;
        return command;
    }

    private byte[] respond(final long clusterSessionId, final PrincipalKey principal, final byte[] bytes) {
        final ModelCommand command = begin(clusterSessionId, principal, bytes);
        if (groups.isGroup(command)) {
            return groups.onGroup(command);
        }
        if (!command.isReadable()) {
            return reject(command, RejectReason.MALFORMED);
        }
        if (command.templateId == ClusterTimeQueryDecoder.TEMPLATE_ID && command.isFixed()) {
            return clusterTime(command);
        }
        if (command.templateId == BatchDecoder.TEMPLATE_ID) {
            return batch(command, principal);
        }
        if (command.templateId == BalancesQueryDecoder.TEMPLATE_ID) {
            return balances(command);
        }
        final byte[] response = process(command);
        beginByItself();
        state.instruments.values().forEach(markets::publish);
        return response;
    }

    /** Checks and executes a readable command that is neither a query nor an envelope. */
    byte[] process(final ModelCommand command) {
        if (!commands.isWellFormed(command)) {
            return reject(command, RejectReason.MALFORMED);
        }
        if (commands.isDormant(command)) {
            return reject(command, RejectReason.UNSUPPORTED);
        }
        final RejectReason refusal = refusal(command, command.principal);
        if (refusal != RejectReason.NONE) {
            return reject(command, refusal);
        }
        overdue.before(command);
        if (command.isNumbered) {
            return carryOut(command, null);
        }
        final ModelRequests.Remembered remembered = requests.find(command);
        if (remembered == null) {
            final ModelAccount account = state.accounts.get(command.account);
            final ModelRequests.Room room =
                    requests.roomFor(command, account == null ? null : account.master, capacity.limits(), state);
            return room == null && !ModelRequests.isProtective(command)
                    ? reject(command, RejectReason.OVERLOADED)
                    : carryOut(command, room);
        }
        if (!remembered.isSame(command)) {
            return reject(command, RejectReason.REQUEST_ID_REUSED);
        }
        remembered.validUntil = Math.max(remembered.validUntil, rememberUntil(command));
        return remembered.outcome.encode(command, true);
    }

    private boolean isWellFormed(final byte[] inner) {
        final ModelCommand command = new ModelCommand(inner);
        return command.isReadable() && commands.isWellFormed(command);
    }

    private RejectReason refusal(final ModelCommand command, final PrincipalKey principal) {
        if (command.templateId == GenesisDecoder.TEMPLATE_ID) {
            final var key = command.read(new GenesisDecoder()).operatorKey();
            final boolean own = principal.equals(new PrincipalKey(key.w0(), key.w1(), key.w2(), key.w3()))
                    && !principal.equals(PrincipalKey.NONE);
            if (!own || state.initialised && command.role != Role.OPERATOR) {
                return RejectReason.NOT_AUTHORISED;
            }
        } else if (!state.initialised) {
            return RejectReason.NOT_INITIALISED;
        } else if (!commands.mayBeSentBy(command, command.role)) {
            return RejectReason.NOT_AUTHORISED;
        }
        final long deadline = command.deadline();
        if (deadline < state.time) {
            return mayBeLate(command) ? RejectReason.NONE : RejectReason.EXPIRED_COMMAND;
        }
        return deadline - state.time > MAX_AHEAD ? RejectReason.VALID_UNTIL_TOO_FAR : RejectReason.NONE;
    }

    private boolean mayBeLate(final ModelCommand command) {
        if (!command.isNumbered && requests.find(command) != null) {
            return true;
        }
        return command.role == Role.GATEWAY
                && (command.validUntil > 0 || command.hasWindow())
                && ModelRequests.isCancel(command)
                && (command.templateId != KillSwitchDecoder.TEMPLATE_ID
                        || state.time - command.deadline() <= 25 * ModelState.SECOND);
    }

    private long rememberUntil(final ModelCommand command) {
        return state.isOpening() ? command.validUntil : requests.rememberUntil(command, state.time, capacity.limits());
    }

    private byte[] carryOut(final ModelCommand command, final ModelRequests.Room room) {
        writer.begin(command);
        collars.begin(state);
        sideCapacity.beginCommand();
        long lastOfItsOwn = 0;
        try {
            rules.checkConnection(command);
            commands.carryOut(command);
            lastOfItsOwn = writer.last();
            outcome.freeze();
            triggers.drain();
        } catch (final Rejected e) {
            outcome.reason = e.reason;
        }
        outcome.firstSequence = writer.first();
        outcome.lastSequence = command.templateId == MassCancelDecoder.TEMPLATE_ID
                        || command.templateId == FirmMassCancelDecoder.TEMPLATE_ID
                ? lastOfItsOwn
                : writer.last();
        spending.announce();
        final boolean remembered = outcome.reason != RejectReason.MALFORMED
                && outcome.reason != RejectReason.RATE_LIMITED
                && outcome.reason != RejectReason.EXPIRED_COMMAND
                && outcome.reason != RejectReason.ORDER_ENTRY_SUSPENDED
                && outcome.reason != RejectReason.OVERLOADED
                && outcome.reason != RejectReason.DEPOSIT_NOT_CHECKED
                && !outcome.reason.name().endsWith("_CAPACITY");
        final boolean paysOrMoves = command.templateId == RequestWithdrawalDecoder.TEMPLATE_ID
                || command.templateId == TransferDecoder.TEMPLATE_ID;
        final boolean leavesIdFree = state.encodingVersion >= 14 && paysOrMoves && outcome.reason != RejectReason.NONE;
        if (remembered && !leavesIdFree && room != null && rememberUntil(command) >= state.time) {
            requests.remember(command, outcome, state.time, rememberUntil(command), room);
        }
        return outcome.encode(command, false);
    }

    private byte[] batch(final ModelCommand command, final PrincipalKey principal) {
        final List<byte[]> inner = new ArrayList<>();
        if (!ModelBatch.split(command, inner) || !inner.stream().allMatch(this::isWellFormed)) {
            return reject(command, RejectReason.MALFORMED);
        }
        final ByteArrayOutputStream responses = new ByteArrayOutputStream();
        for (final byte[] message : Collections.unmodifiableList(inner)) {
            responses.writeBytes(respond(command.clusterSessionId, principal, message));
        }
        return responses.toByteArray();
    }

    private byte[] balances(final ModelCommand command) {
        if (!command.isFixed() || command.blockLength < BalancesQueryDecoder.BLOCK_LENGTH) {
            return reject(command, RejectReason.MALFORMED);
        }
        if (!state.initialised) {
            return reject(command, RejectReason.NOT_INITIALISED);
        }
        return command.role == null
                ? reject(command, RejectReason.NOT_AUTHORISED)
                : ModelBalances.response(state, command);
    }

    byte[] reject(final ModelCommand command, final RejectReason reason) {
        outcome.reason = reason;
        return outcome.encode(command, false);
    }

    private byte[] clusterTime(final ModelCommand command) {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ClusterTimeEncoder.BLOCK_LENGTH];
        new ClusterTimeEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
                .requestIdHigh(command.requestIdHigh)
                .requestIdLow(command.requestIdLow)
                .time(state.time)
                .lastSequence(state.lastSequence);
        return bytes;
    }
}
