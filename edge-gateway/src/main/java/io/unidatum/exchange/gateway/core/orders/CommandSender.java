package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends every write of every protocol to the cluster, which executes a {@link RequestId} once and replays its outcome
 * to retries. A write ends with an outcome, with an error confirming that it was not sent, or as IN_DOUBT. Thread safe.
 */
public final class CommandSender {
    private static final long MIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final ClusterClient client;
    private final OrderAdmission admission;
    private final CommandWindow window;
    private final long timeoutNs;
    private final long leaderTimeoutNs;
    private final RoundTrips roundTrips;
    private final ClusterVersion version;
    private final MinNotionalRule minNotional;
    private final CommandDeadlines deadlines;

    /**
     * Creates a sender.
     *
     * @param window shares out the client's window.
     * @param timeout the time after which a command without a response is in doubt.
     * @param leaderTimeout the time without any response from the cluster after which commands fail fast.
     * @param roundTrips records the latency of each outcome.
     */
    public CommandSender(
            final ClusterClient client,
            final OrderAdmission admission,
            final CommandWindow window,
            final Duration timeout,
            final Duration leaderTimeout,
            final RoundTrips roundTrips,
            final ClusterVersion version) {
        this.client = client;
        this.admission = admission;
        this.window = window;
        this.version = version;
        this.minNotional = new MinNotionalRule(version);
        this.deadlines = new CommandDeadlines(
                client::clusterTimeNs, client::clusterTimeAheadMs, client::lastTimeJumpNs, version::encodingVersion);
        this.roundTrips = roundTrips;
        this.leaderTimeoutNs = leaderTimeout.toNanos();
        this.timeoutNs = timeout.toNanos();
    }

    /**
     * Admits a command and returns its header, so that no command can be encoded without admission.
     *
     * @param orders the number of orders to charge to the rate limit.
     * @throws ApiException if its caller may not send it.
     */
    EncodedCommand.Header header(final CommandOrigin origin, final Access access, final int orders) {
        return header(origin, access, orders, origin.requestId().fingerprint());
    }

    /** Admits a batch and returns its header. The fingerprint covers the request ids of its orders. */
    EncodedCommand.Header header(
            final CommandOrigin origin, final Access access, final int orders, final long fingerprint) {
        admission.admit(origin, access, orders, fingerprint);
        if (origin.isReplayOnly()) {
            return new EncodedCommand.Header(origin, ValidUntil.REPLAY_ONLY, ValidUntil.REPLAY_ONLY, identity(origin));
        }
        final RequestTime time = origin.time();
        return new EncodedCommand.Header(origin, deadlines.ofOrder(time), deadlines.ofCancel(time), identity(origin));
    }

    /** Whether a cancel must leave an order open that was placed at the given cluster time. */
    boolean spares(final CommandOrigin cancel, final long placedNs) {
        return deadlines.spares(cancel.time(), placedNs);
    }

    /** Returns how much longer than the deduplication window the cluster remembers a request. */
    long extraMemoryMs(final CommandOrigin origin) {
        return version.supportsDeadlines() ? origin.time().windowMs() : 0;
    }

    /** Lets a pre-encoded cancel take effect although it is late, if the cluster is too old to do so by itself. */
    public void renewIfLateCancel(final MutableDirectBuffer command, final int offset) {
        deadlines.renewIfLateCancel(command, offset);
    }

    private CommandIdentity identity(final CommandOrigin origin) {
        // The span of an HTTP request is joined to the later ones by the request id that the gateway has given it.
        final boolean mayBeTraced = !origin.isFromSession() && roundTrips.isTracing();
        return origin.requestId().isRandom() && !mayBeTraced
                ? CommandIdentity.GATEWAY_NUMBER
                : CommandIdentity.REQUEST_ID;
    }

    /**
     * Sends a command in its turn.
     *
     * @param clientOrderId included in an IN_DOUBT error; may be null or empty.
     * @return the outcome, which may be a reject; fails with an {@link ApiException} if there is none.
     */
    CompletableFuture<CommandResult> send(final EncodedCommand command, final String clientOrderId) {
        return command.turn().send(() -> submit(command, clientOrderId));
    }

    private CompletableFuture<CommandResult> submit(final EncodedCommand command, final String clientOrderId) {
        if (minNotional.refuses(command.buffer(), 0)) {
            return CompletableFuture.failedFuture(
                    RejectTable.of(RejectReason.ORDER_TOO_SMALL).exception());
        }
        if (isWithoutLeader() && !awaitsSession(List.of(command))) {
            return CompletableFuture.failedFuture(noLeader());
        }
        if (!admission.tryAdmitKind(command.account(), command.buffer(), 0)) {
            return CompletableFuture.failedFuture(
                    ApiError.rateLimited("too many requests of this kind a second: slow down", 1));
        }
        final Outcome outcome = new Outcome(command.identity(), clientOrderId, roundTrips);
        final boolean reducesRisk = RiskReduction.appliesTo(command.buffer(), 0);
        final Runnable release = window.tryTake(command.account(), 1, reducesRisk, false);
        if (!offer(release, command.buffer(), 0, command.length(), timeoutNs, outcome)) {
            outcome.future.completeExceptionally(overloaded());
        }
        return outcome.future;
    }

    /**
     * Checks whether the cluster would accept a command. Fails with an {@link ApiException} if there is no response.
     */
    CompletableFuture<OrderVerdict> test(
            final Caller caller, final Function<EncodedCommand.Header, EncodedCommand> encoding) {
        final EncodedCommand.Header header = header(new CommandOrigin(caller, RequestId.random(), 0), Access.TRADE, 0);
        final EncodedCommand command = encoding.apply(header);
        if (minNotional.refuses(command.buffer(), 0)) {
            return CompletableFuture.completedFuture(OrderVerdict.rejected(RejectReason.ORDER_TOO_SMALL));
        }
        if (isWithoutLeader()) {
            return CompletableFuture.failedFuture(noLeader());
        }
        final EncodedCommand test = EncodedCommand.test(header, command);
        final Runnable release = window.tryTake(caller.account(), 1, false, false);
        if (release == null) {
            return CompletableFuture.failedFuture(overloaded());
        }
        final CompletableFuture<OrderVerdict> verdict = client.test(test.buffer(), 0, test.length(), timeoutNs);
        return verdict.whenComplete((value, failure) -> release.run()).exceptionally(failure -> {
            // A test order has no effect, so a missing response is reported as a plain failure rather than as IN_DOUBT.
            throw isConnected() ? overloaded() : noLeader();
        });
    }

    /**
     * Sends up to one batch of commands in a single message. Returns their outcomes in order, as {@link #send} does.
     */
    List<CompletableFuture<CommandResult>> sendAll(final List<EncodedCommand> commands) {
        final CompletableFuture<List<CompletableFuture<CommandResult>>> sent =
                commands.get(0).turn().send(() -> CompletableFuture.completedFuture(submitAll(commands)));
        return IntStream.range(0, commands.size())
                .mapToObj(i -> sent.thenCompose(outcomes -> outcomes.get(i)))
                .toList();
    }

    private List<CompletableFuture<CommandResult>> submitAll(final List<EncodedCommand> commands) {
        if (commands.stream().anyMatch(command -> minNotional.refuses(command.buffer(), 0))) {
            return commands.stream().map(command -> submit(command, null)).toList();
        }
        final Outcome[] outcomes = new Outcome[commands.size()];
        final List<CompletableFuture<CommandResult>> futures = new ArrayList<>(outcomes.length);
        int length = 0;
        for (int i = 0; i < outcomes.length; i++) {
            outcomes[i] = new Outcome(commands.get(i).identity(), null, roundTrips);
            futures.add(outcomes[i].future);
            length += commands.get(i).length();
        }
        final ApiException failure;
        if (isWithoutLeader() && !awaitsSession(commands)) {
            failure = noLeader();
        } else {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[length]);
            int offset = 0;
            for (final EncodedCommand command : commands) {
                buffer.putBytes(offset, command.buffer(), 0, command.length());
                offset += command.length();
            }
            final boolean reducesRisk =
                    commands.stream().allMatch(command -> RiskReduction.appliesTo(command.buffer(), 0));
            final long account = commands.get(0).account();
            final Runnable release = window.tryTake(account, outcomes.length, reducesRisk, false);
            failure = offerAll(release, buffer, 0, length, timeoutNs, outcomes) ? null : overloaded();
        }
        if (failure != null) {
            futures.forEach(future -> future.completeExceptionally(failure));
        }
        return futures;
    }

    /**
     * Sends pre-encoded commands. Does not allocate for a single command, unless it needs a reserve.
     *
     * @param commands contiguous commands, each starting with its message header.
     * @param orders the number of commands that place or change orders, which are charged to the rate limit. A batch
     *     without any reduces risk.
     * @param validUntilNs the latest expiry among the commands, in cluster time.
     * @param listeners the first {@code count} elements receive the outcomes.
     * @param isPortFull whether the orders exceed their protocol's limit, and so need the reserve.
     * @return null if the commands were submitted, otherwise the reason why none was.
     */
    public OrderAdmission.Refusal send(
            final Caller caller,
            final DirectBuffer commands,
            final int offset,
            final int length,
            final int orders,
            final long validUntilNs,
            final CommandListener[] listeners,
            final int count,
            final boolean isPortFull) {
        final boolean reducesRisk = count == 1 ? RiskReduction.appliesTo(commands, offset) : orders == 0;
        final OrderAdmission.Refusal refusal = admission.tryAdmit(caller, reducesRisk ? 0 : orders);
        if (refusal != null) {
            return refusal;
        }
        // The commands that have a limit of their own cannot be in a batch.
        if (!admission.tryAdmitKind(caller.account(), commands, offset)) {
            return OrderAdmission.Refusal.RATE_LIMITED;
        }
        final long leftNs = validUntilNs - client.clusterTimeNs();
        // A cancel takes effect after its validUntil too, so it is given time to outlast an election.
        final long minLifeNs = reducesRisk && RiskReduction.isCancel(commands, offset) ? timeoutNs : MIN_TIMEOUT_NS;
        final long lifeNs = Math.max(minLifeNs, Math.min(MAX_TIMEOUT_NS, leftNs));
        final Runnable release = window.tryTake(caller.account(), count, reducesRisk, isPortFull);
        final boolean isSent = count == 1
                ? offer(release, commands, offset, length, lifeNs, listeners[0])
                : offerAll(release, commands, offset, length, lifeNs, Arrays.copyOf(listeners, count));
        return isSent ? null : OrderAdmission.Refusal.OVERLOADED;
    }

    /** Whether an account's firm has room for orders in the window's reserve. Takes a lock. */
    public boolean hasReserveFor(final long account, final int orders) {
        return window.hasReserveFor(account, orders);
    }

    /**
     * Hands a command to the cluster client. Returns false if the window has no room for it.
     *
     * @param release the result of {@link CommandWindow#tryTake}.
     */
    private boolean offer(
            final Runnable release,
            final DirectBuffer command,
            final int offset,
            final int length,
            final long lifeNs,
            final CommandListener listener) {
        if (release == CommandWindow.UNCOUNTED) {
            return client.submit(command, offset, length, lifeNs, listener);
        }
        return offerReserved(
                release,
                new CommandListener[] {listener},
                reserved -> client.submit(command, offset, length, lifeNs, reserved[0]));
    }

    /** Like {@link #offer}, for a batch. Returns false if the window has no room for all of it. */
    private boolean offerAll(
            final Runnable release,
            final DirectBuffer commands,
            final int offset,
            final int length,
            final long lifeNs,
            final CommandListener[] listeners) {
        if (release == CommandWindow.UNCOUNTED) {
            return client.submitBatch(commands, offset, length, lifeNs, listeners);
        }
        return offerReserved(
                release, listeners, reserved -> client.submitBatch(commands, offset, length, lifeNs, reserved));
    }

    private static boolean offerReserved(
            final Runnable release, final CommandListener[] listeners, final Predicate<CommandListener[]> submit) {
        if (release == null) {
            return false;
        }
        final CommandListener[] reserved = new CommandListener[listeners.length];
        Arrays.setAll(reserved, i -> new ReservedListener(listeners[i], release));
        if (submit.test(reserved)) {
            return true;
        }
        for (int i = 0; i < listeners.length; i++) {
            release.run();
        }
        return false;
    }

    /** Converts a recent cluster time to real time, in ns. */
    long realTimeNs(final long clusterTimeNs) {
        return deadlines.realTimeNs(clusterTimeNs);
    }

    /** Returns the estimated cluster time, in ns. */
    public long clusterTimeNs() {
        return client.clusterTimeNs();
    }

    public ClusterVersion version() {
        return version;
    }

    /** Whether the cluster can be sent commands now. */
    public boolean isConnected() {
        return client.status().connected();
    }

    /** Returns the time since the cluster's last response, in ns. */
    public long silenceNs() {
        return client.status().lastAnswerAgeNs();
    }

    /** Returns the last event sequence reported by the cluster. */
    public long lastSequence() {
        return client.status().lastSequence();
    }

    private boolean isWithoutLeader() {
        final ClusterClientStatus status = client.status();
        return !status.connected() && status.lastAnswerAgeNs() > leaderTimeoutNs;
    }

    /** After a pause of this process, the cluster's silence says nothing about it, so cancels wait for a session. */
    private boolean awaitsSession(final List<EncodedCommand> commands) {
        return client.isResuming()
                && commands.stream().allMatch(command -> RiskReduction.isCancel(command.buffer(), 0));
    }

    private static final class Outcome implements CommandListener {
        private final CompletableFuture<CommandResult> future = new CompletableFuture<>();
        private final long sentNs = System.nanoTime();
        private final CommandIdentity identity;
        private final String clientOrderId;
        private final RoundTrips roundTrips;

        private Outcome(final CommandIdentity identity, final String clientOrderId, final RoundTrips roundTrips) {
            this.identity = identity;
            this.clientOrderId = clientOrderId;
            this.roundTrips = roundTrips;
        }

        @Override
        public CommandIdentity identity() {
            return identity;
        }

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            roundTrips.onOutcome(outcome, sentNs);
            future.complete(CommandResult.of(outcome));
        }

        @Override
        public void onFailure(final CommandFailure failure) {
            future.completeExceptionally(failed(failure, clientOrderId));
        }
    }

    private static ApiException failed(final CommandFailure failure, final String clientOrderId) {
        return switch (failure) {
            case UNAVAILABLE -> noLeader();
            case BACK_PRESSURED ->
                ApiError.unavailable(
                        "OVERLOADED", "the cluster is overloaded and the request had no effect: send it again");
            case IN_DOUBT -> inDoubt(clientOrderId);
        };
    }

    /** The error for an unknown outcome. The client order id is null or empty if there is none. */
    static ApiException inDoubt(final String clientOrderId) {
        final boolean isNamed = clientOrderId != null && !clientOrderId.isEmpty();
        final String message = isNamed
                ? "no response in time; the order may have been placed: check GET /api/v1/orders?client_order_id= "
                        + "before you send it again"
                : "no response in time; the request may have taken effect: repeat it with its Idempotency-Key, or "
                        + "look the order, transfer or withdrawal up before you send a new one";
        return ApiError.inDoubt(message, isNamed ? clientOrderId : null);
    }

    private static ApiException noLeader() {
        return ApiError.unavailable(
                "NO_LEADER",
                "the cluster has no leader now and this request was not sent: send it again, with the same "
                        + "Idempotency-Key if an earlier attempt is in doubt");
    }

    private static ApiException overloaded() {
        return ApiError.unavailable(
                "OVERLOADED", "too many requests are in flight and this one was not sent: send it again");
    }
}
