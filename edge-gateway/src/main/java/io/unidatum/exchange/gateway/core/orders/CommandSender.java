package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientStatus;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import io.unidatum.exchange.gateway.core.orders.WindowShares.Slots;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Sends every write of every protocol to the cluster, which executes a {@link GatewayRequestId} once and replays its
 * outcome to retries. A write ends with an outcome, with an error confirming that it was not sent, or as IN_DOUBT.
 * Thread safe.
 */
public final class CommandSender {
    private static final long MIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final ClusterClient client;
    private final OrderAdmission admission;
    private final WindowShares window;
    private final long timeoutNs;
    private final long leaderTimeoutNs;
    private final RoundTrips roundTrips;
    private final BooleanSupplier isVersionServed;
    private final CommandDeadlines deadlines;

    /**
     * Creates a sender.
     *
     * @param window shares out the client's window.
     * @param timeout the time after which a command without a response is in doubt.
     * @param leaderTimeout the time without any response from the cluster after which commands fail fast.
     * @param roundTrips records the latency of each outcome.
     * @param isVersionServed whether the cluster is known to be at an encoding version that is served.
     */
    public CommandSender(
            final ClusterClient client,
            final OrderAdmission admission,
            final WindowShares window,
            final Duration timeout,
            final Duration leaderTimeout,
            final RoundTrips roundTrips,
            final BooleanSupplier isVersionServed) {
        this.isVersionServed = isVersionServed;
        this.client = client;
        this.admission = admission;
        this.window = window;
        this.deadlines =
                new CommandDeadlines(client::clusterTimeNs, client::clusterTimeAheadMs, client::lastTimeJumpNs);
        this.roundTrips = roundTrips;
        this.leaderTimeoutNs = leaderTimeout.toNanos();
        this.timeoutNs = timeout.toNanos();
    }

    /** Returns the header of a command that needs the given access, and counts as the given number of orders. */
    EncodedCommand.Header header(final CommandOrigin origin, final Access access, final int orders) {
        final long validUntil = origin.isReplayOnly()
                ? ValidUntil.REPLAY_ONLY
                : deadlines.ofOrder(origin.time(), origin.fixedValidUntil());
        final long ofCancel = origin.isReplayOnly() ? ValidUntil.REPLAY_ONLY : deadlines.ofCancel(origin.time());
        return new EncodedCommand.Header(origin, access, orders, validUntil, ofCancel, identity(origin));
    }

    public CommandDeadlines deadlines() {
        return deadlines;
    }

    private CommandIdentity identity(final CommandOrigin origin) {
        // The span of an HTTP request is joined to the later ones by the request id that the gateway has given it.
        final boolean mayBeTraced = origin.source() != Source.SESSION && roundTrips.isTracing();
        return origin.requestId().isRandom() && !mayBeTraced
                ? CommandIdentity.GATEWAY_NUMBER
                : CommandIdentity.REQUEST_ID;
    }

    /**
     * Admits a command, and sends it in its turn.
     *
     * @param clientOrderId included in an IN_DOUBT error; may be null or empty.
     * @return the outcome, which may be a reject; fails with an {@link ApiException} if there is none.
     * @throws ApiException if the command is not admitted.
     */
    CompletableFuture<CommandResult> send(final EncodedCommand command, final String clientOrderId) {
        final CommandOrigin origin = command.header().origin();
        admit(command.header(), origin.requestId().fingerprint(), command.buffer());
        return origin.turn().send(() -> submit(List.of(command), clientOrderId).get(0));
    }

    /**
     * Like {@link #send}, for the entries of a batch, which travel in one message.
     *
     * @param fingerprint covers the request ids of the batch's orders.
     */
    List<CompletableFuture<CommandResult>> sendAll(
            final EncodedCommand.Header batch, final long fingerprint, final List<EncodedCommand> commands) {
        admit(batch, fingerprint, null);
        final CompletableFuture<List<CompletableFuture<CommandResult>>> sent =
                batch.origin().turn().send(() -> CompletableFuture.completedFuture(submit(commands, null)));
        return IntStream.range(0, commands.size())
                .mapToObj(i -> sent.thenCompose(outcomes -> outcomes.get(i)))
                .toList();
    }

    /** Checks whether the cluster would accept a command. Fails with an {@link ApiException} without a response. */
    CompletableFuture<OrderVerdict> test(
            final Caller caller, final Function<EncodedCommand.Header, EncodedCommand> encoding) {
        final CommandOrigin origin = new CommandOrigin(caller, GatewayRequestId.random(), 0, Source.TEST);
        final EncodedCommand.Header header = header(origin, Access.TRADE, 1);
        admit(header, OrderAdmission.NO_FINGERPRINT, null);
        final EncodedCommand command = encoding.apply(header);
        if (isWithoutLeader()) {
            return CompletableFuture.failedFuture(noLeader());
        }
        final EncodedCommand test = EncodedCommand.test(header, command);
        final Slots slot = window.tryTake(caller.account(), 1, false, false);
        if (slot.kind() == Slots.Kind.REFUSED) {
            return CompletableFuture.failedFuture(windowFull());
        }
        final CompletableFuture<OrderVerdict> verdict = client.test(test.buffer(), 0, test.length(), timeoutNs);
        return verdict.whenComplete((value, failure) -> slot.release().run()).exceptionally(failure -> {
            // A test order has no effect, so a missing response is reported as a plain failure rather than as IN_DOUBT.
            throw isConnected() ? windowFull() : noLeader();
        });
    }

    private void admit(final EncodedCommand.Header header, final long fingerprint, final DirectBuffer command) {
        // Test accounts need no API key, so their requests get here before the read model has been loaded.
        if (!isVersionServed.getAsBoolean()) {
            throw ApiError.unavailable("STARTING", "this gateway is still starting: send it again in a moment");
        }
        final CommandOrigin origin = header.origin();
        final AdmissionResult result = admission.admit(
                origin.caller(), header.access(), origin.source(), header.orders(), fingerprint, command, 0);
        admission.require(result, header.access());
    }

    /** Sends admitted commands of one account, and returns their outcomes in order. */
    private List<CompletableFuture<CommandResult>> submit(
            final List<EncodedCommand> commands, final String clientOrderId) {
        final List<CompletableFuture<CommandResult>> results = new ArrayList<>(commands.size());
        final Outcome[] outcomes = new Outcome[commands.size()];
        final MutableDirectBuffer message =
                new ExpandableArrayBuffer(commands.get(0).length());
        int count = 0;
        int length = 0;
        boolean reducesRisk = true;
        for (final EncodedCommand command : commands) {
            final Outcome outcome = new Outcome(command.header().identity(), clientOrderId, roundTrips);
            results.add(outcome.future);
            reducesRisk &= RiskReduction.appliesTo(command.buffer(), 0);
            message.putBytes(length, command.buffer(), 0, command.length());
            length += command.length();
            outcomes[count++] = outcome;
        }

        if (isWithoutLeader() && !awaitsSession(commands)) {
            failAll(results, noLeader());
        } else {
            final long account = commands.get(0).header().origin().account();
            final Slots slots = window.tryTake(account, count, reducesRisk, false);
            if (offer(slots, message, 0, length, timeoutNs, outcomes, count) != AdmissionResult.ADMITTED) {
                failAll(results, windowFull());
            }
        }
        return results;
    }

    private static void failAll(final List<CompletableFuture<CommandResult>> results, final ApiException error) {
        results.forEach(result -> result.completeExceptionally(error));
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
     */
    public AdmissionResult send(
            final Caller caller,
            final DirectBuffer commands,
            final int offset,
            final int length,
            final int orders,
            final long validUntilNs,
            final CommandListener[] listeners,
            final int count,
            final boolean isPortFull) {
        final AdmissionResult admitted = admission.admit(
                caller, Access.TRADE, Source.BINARY, orders, OrderAdmission.NO_FINGERPRINT, commands, offset);
        if (admitted != AdmissionResult.ADMITTED) {
            return admitted;
        }
        final long leftNs = validUntilNs - client.clusterTimeNs();
        // A cancel takes effect after its validUntil too, so it is given time to outlast an election.
        final long minLifeNs = orders == 0 && RiskReduction.isCancel(commands, offset) ? timeoutNs : MIN_TIMEOUT_NS;
        final long lifeNs = Math.max(minLifeNs, Math.min(MAX_TIMEOUT_NS, leftNs));
        final Slots slots = window.tryTake(caller.account(), count, orders == 0, isPortFull);
        return offer(slots, commands, offset, length, lifeNs, listeners, count);
    }

    /** Whether an account's firm has room for orders in the window's reserve. Takes a lock. */
    public boolean hasReserveFor(final long account, final int orders) {
        return window.hasReserveFor(account, orders);
    }

    /** Hands all of the commands to the cluster client, or none. */
    private AdmissionResult offer(
            final Slots slots,
            final DirectBuffer commands,
            final int offset,
            final int length,
            final long lifeNs,
            final CommandListener[] listeners,
            final int count) {
        if (slots.kind() == Slots.Kind.REFUSED) {
            return AdmissionResult.WINDOW_FULL;
        }
        final boolean isReserved = slots.kind() == Slots.Kind.RESERVED;
        final CommandListener[] own = isReserved ? ReservedListener.of(listeners, count, slots.release()) : listeners;
        final boolean isSubmitted = count == 1
                ? client.submit(commands, offset, length, lifeNs, own[0])
                : client.submitBatch(commands, offset, length, lifeNs, Arrays.copyOf(own, count));
        for (int i = 0; i < count && !isSubmitted; i++) {
            slots.release().run();
        }
        return isSubmitted ? AdmissionResult.ADMITTED : AdmissionResult.WINDOW_FULL;
    }

    /** Returns the estimated cluster time, in ns. */
    public long clusterTimeNs() {
        return client.clusterTimeNs();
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
            case IN_DOUBT -> ApiError.inDoubt(clientOrderId);
        };
    }

    private static ApiException noLeader() {
        return ApiError.unavailable(
                "NO_LEADER",
                "the cluster has no leader now and this request was not sent: send it again, with the same "
                        + "Idempotency-Key if an earlier attempt is in doubt");
    }

    private ApiException windowFull() {
        return admission.errorOf(AdmissionResult.WINDOW_FULL, Access.TRADE);
    }
}
