package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.BalanceQueryDecoder;
import io.unidatum.exchange.sbe.session.OrderQueryDecoder;
import io.unidatum.exchange.sbe.session.ReferenceDataQueryDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * Answers queries for reference data, orders and balances, and tells subscribers of changed markets. Confined to the
 * binary port's event loop; results are encoded on the threads that find them.
 */
final class BinaryQueries {
    /** The maximum number of a session's queries whose results have not been written to its socket. */
    static final int MAX_IN_FLIGHT = 8;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReferenceDataQueryDecoder referenceDataQuery = new ReferenceDataQueryDecoder();
    private final OrderQueryDecoder orderQuery = new OrderQueryDecoder();
    private final BalanceQueryDecoder balanceQuery = new BalanceQueryDecoder();
    private final BinaryVerticle server;
    private final Core core;

    private record Request(int templateId, long idHigh, long idLow) {}

    /** The frames of a result. {@code defined} is what it defines, if the session subscribes to changes. */
    private record Result(Frames frames, long sequence, ReferenceData defined) {
        Result(final Frames frames, final long sequence) {
            this(frames, sequence, null);
        }
    }

    BinaryQueries(final BinaryVerticle server, final Core core) {
        this.server = server;
        this.core = core;
    }

    /** Handles a complete message of the session schema. Returns false if it is not a well-formed query. */
    boolean onMessage(final BinarySession session, final DirectBuffer buffer, final int offset) {
        final int templateId = header.wrap(buffer, offset).templateId();
        final int blockLength = header.blockLength();
        final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (templateId == ReferenceDataQueryDecoder.TEMPLATE_ID
                && blockLength >= ReferenceDataQueryDecoder.BLOCK_LENGTH) {
            referenceDataQuery.wrap(buffer, block, blockLength, ReferenceDataQueryDecoder.SCHEMA_VERSION);
            onReferenceDataQuery(session);
        } else if (templateId == OrderQueryDecoder.TEMPLATE_ID && blockLength >= OrderQueryDecoder.BLOCK_LENGTH) {
            orderQuery.wrap(buffer, block, blockLength, OrderQueryDecoder.SCHEMA_VERSION);
            onOrderQuery(session);
        } else if (templateId == BalanceQueryDecoder.TEMPLATE_ID && blockLength >= BalanceQueryDecoder.BLOCK_LENGTH) {
            balanceQuery.wrap(buffer, block, blockLength, BalanceQueryDecoder.SCHEMA_VERSION);
            onBalanceQuery(session);
        } else {
            return false;
        }
        return true;
    }

    /** Sends a subscriber the definitions of the assets and markets that have changed since it was last told. */
    void sendChangedDefinitions(final BinarySession session) {
        final ReferenceData known = session.referenceData;
        if (known == null || known.isCurrent(core.instruments())) {
            return;
        }
        final ReferenceData now = ReferenceData.of(core.instruments());
        final MessageEncoder messages = server.messages();
        now.assetsChangedSince(known).forEach(asset -> session.sendEncoded(messages.asset(asset)));
        for (final InstrumentInfo market : now.marketsChangedSince(known)) {
            session.sendEncoded(messages.asset(now.assets().get(market.baseAsset())));
            session.sendEncoded(messages.asset(now.assets().get(market.quoteAsset())));
            session.sendEncoded(messages.market(market));
        }
        session.referenceData = now;
    }

    private void onReferenceDataQuery(final BinarySession session) {
        final Request request =
                new Request(header.templateId(), referenceDataQuery.requestIdHigh(), referenceDataQuery.requestIdLow());
        final boolean subscribes = referenceDataQuery.subscribe() == BooleanType.TRUE;
        if (admit(session, request, true)) {
            final long account = session.caller.account();
            respond(
                    session,
                    request,
                    PrivateEvents.State.query(core.readModel(), account, 0, core.readWait(), state -> {
                        final ReferenceData now = ReferenceData.of(core.instruments());
                        return new Result(definitions(now), state.sequence(), subscribes ? now : null);
                    }));
        }
    }

    private void onOrderQuery(final BinarySession session) {
        final Request request = new Request(header.templateId(), orderQuery.requestIdHigh(), orderQuery.requestIdLow());
        final long orderId = orderQuery.orderId();
        final String clientOrderId = orderQuery.clientOrderId();
        if (admit(session, request, session.caller.mayRead())) {
            final long account = session.caller.account();
            respond(
                    session,
                    request,
                    orderId == 0 && clientOrderId.isEmpty()
                            ? openOrders(account)
                            : atJournalEnd(account, state -> order(state, account, orderId, clientOrderId))
                                    .thenCompose(Function.identity()));
        }
    }

    private void onBalanceQuery(final BinarySession session) {
        final Request request =
                new Request(header.templateId(), balanceQuery.requestIdHigh(), balanceQuery.requestIdLow());
        if (admit(session, request, session.caller.mayRead())) {
            final long account = session.caller.account();
            respond(session, request, atJournalEnd(account, BinaryQueries::balances));
        }
    }

    /** The client may come from another gateway, so waiting for this one's acknowledgements is not enough. */
    private <T> CompletableFuture<T> atJournalEnd(final long account, final Function<PrivateEvents.State, T> query) {
        final ReadModel readModel = core.readModel();
        return readModel
                .journalEnd()
                .thenCompose(end -> PrivateEvents.State.query(readModel, account, end, core.readWait(), query));
    }

    private static Frames definitions(final ReferenceData data) {
        final MessageEncoder encoder = new MessageEncoder();
        final Frames frames = new Frames();
        data.assets().values().forEach(asset -> frames.add(encoder.frame(), encoder.asset(asset)));
        data.markets().stream()
                .filter(market -> !market.isDelisted())
                .forEach(market -> frames.add(encoder.frame(), encoder.market(market)));
        return frames;
    }

    private CompletableFuture<Result> openOrders(final long account) {
        final ReadModel readModel = core.readModel();
        return readModel
                .journalEnd()
                .thenCompose(end -> PrivateEvents.State.queryList(
                        readModel, account, end, core.readWait(), () -> true, BinaryQueries::openOrders));
    }

    private static Result openOrders(final PrivateEvents.State state) {
        final Frames frames = new Frames();
        state.addOpenOrders(frames);
        return new Result(frames, state.sequence());
    }

    private CompletableFuture<Result> order(
            final PrivateEvents.State state, final long account, final long orderId, final String clientOrderId) {
        final Frames frames = new Frames();
        final Result result = new Result(frames, state.sequence());
        // Only the view knows an order's public id, so the finder serves just the orders that it has evicted.
        if (state.addOrder(orderId, clientOrderId, frames)) {
            return CompletableFuture.completedFuture(result);
        }
        return core.finder().latest(account, orderId, clientOrderId).thenApply(stored -> {
            if (stored != null) {
                final MessageEncoder encoder = new MessageEncoder();
                frames.add(encoder.frame(), encoder.order(stored));
            }
            return result;
        });
    }

    private static Result balances(final PrivateEvents.State state) {
        final Frames frames = new Frames();
        state.addBalances(frames);
        return new Result(frames, state.sequence());
    }

    private static boolean admit(final BinarySession session, final Request request, final boolean isPermitted) {
        final RejectCode code;
        if (!isPermitted) {
            code = RejectCode.READ_NOT_PERMITTED;
        } else if (session.queriesInFlight == MAX_IN_FLIGHT) {
            code = RejectCode.WINDOW_FULL;
        } else if (!session.admit(1, false)) {
            code = RejectCode.RATE_LIMITED;
        } else {
            session.queriesInFlight++;
            return true;
        }
        session.reject(code, request.templateId(), request.idHigh(), request.idLow(), RejectTexts.ofQuery(code));
        return false;
    }

    private void respond(final BinarySession session, final Request request, final CompletableFuture<Result> found) {
        found.whenComplete((result, failure) -> server.onLoop(() -> {
            if (failure != null) {
                final RejectCode code = RejectCode.UNAVAILABLE;
                session.queriesInFlight--;
                session.reject(
                        code, request.templateId(), request.idHigh(), request.idLow(), RejectTexts.ofQuery(code));
                return;
            }
            if (request.templateId() == ReferenceDataQueryDecoder.TEMPLATE_ID) {
                session.referenceData = result.defined();
            }
            session.sendEncoded(server.messages()
                    .queryResult(
                            request.idHigh(),
                            request.idLow(),
                            result.sequence(),
                            result.frames().count()));
            session.sendAll(result.frames()).onComplete(written -> session.queriesInFlight--);
        }));
    }
}
