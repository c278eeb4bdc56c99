package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A spot API request from either transport.
 *
 * @param caller null for public requests.
 * @param time null for public requests.
 * @param part 0 for the request's first command, 1 for its second.
 * @param isCounted whether its order has been charged to the rate limit.
 */
public record Request(
        Parameters parameters,
        Caller caller,
        RequestTime time,
        int part,
        boolean isCounted,
        Turn turn,
        Consumer<GatewayRequestId> onCommand)
        implements IdempotentOrders.Request {
    /**
     * The tolerance for request timestamps: one second by which a client's clock may be ahead, plus 100 ms for skew
     * between the exchange's machines.
     */
    private static final long CLOCK_SKEW_MS = 1_100;

    /** Creates a request for its first command. {@code signed} is null for public requests. */
    public Request(
            final Parameters parameters,
            final Signatures.Signed signed,
            final ConnectionOrder order,
            final Turn turn,
            final Consumer<GatewayRequestId> onCommand) {
        this(
                parameters,
                signed == null ? null : signed.caller(),
                signed == null ? null : order.onRequest(signed.caller().account(), signed.time()),
                0,
                false,
                turn,
                onCommand);
    }

    /**
     * Charges the order to the rate limit and returns a marked copy, so that internal retries are not charged again.
     */
    Request counted(final OrderEntry entry) {
        entry.reserve(caller);
        return new Request(parameters, caller, time, part, true, turn, onCommand);
    }

    /**
     * Like {@link #counted}, but does not fail if the rate limit is exhausted. Each command then checks the limit
     * itself, because the retry of an earlier command may still be allowed.
     */
    Request countedIfPossible(final OrderEntry entry) {
        return new Request(parameters, caller, time, part, entry.tryReserve(caller), turn, onCommand);
    }

    /** Returns a copy for the second command, which has its own request id. */
    Request second() {
        return new Request(parameters, caller, time, 1, isCounted, turn, onCommand);
    }

    /** Returns the command origin. A replay of the same signed request gets the same id. */
    CommandOrigin origin() {
        return origin(null);
    }

    @Override
    public CommandOrigin origin(final String key) {
        final GatewayRequestId whole = GatewayRequestId.of(caller, key);
        final GatewayRequestId id = part == 0 ? whole : whole.part(part);
        onCommand.accept(id);
        return new CommandOrigin(caller, id, 0, isCounted ? Source.COUNTED : Source.HTTP, turn, time);
    }

    @Override
    public boolean isNewerThan(final long timeNs) {
        return !caller.isSigned() || time.epochMs() > TimeUnit.NANOSECONDS.toMillis(timeNs) + CLOCK_SKEW_MS;
    }

    long account() {
        return caller.account();
    }
}
