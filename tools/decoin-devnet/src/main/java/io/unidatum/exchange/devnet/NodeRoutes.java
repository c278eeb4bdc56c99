package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.Optional;

/** The HTTP API of a {@link NodeState}. Runs on the node's event loop only. */
record NodeRoutes(Vertx vertx, NodeState state, DevnetFaults faults, NodePace pace) {
    private static final int MAX_BODY = 64 * 1024;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int BAD_REQUEST = 400;
    private static final int ERROR = 500;

    Router router() {
        final Router router = Router.router(vertx);
        new FaultRoutes(faults).addTo(router);
        router.route().handler(this::restart);
        router.route().handler(this::delay);
        router.route().handler(BodyHandler.create(false).setBodyLimit(MAX_BODY));
        router.route().handler(this::injectFault);
        router.post("/transaction").handler(this::post);
        router.get("/transaction/:id").handler(this::transaction);
        router.get("/transactions/:address").handler(this::transactions);
        router.get("/mempool")
                .handler(ctx ->
                        respond(ctx, OK, NodeJson.transactions(state.chain().mempool())));
        router.get("/status").handler(ctx -> work(ctx, NodeCosts.status(state.chain()), OK, state.status()));
        router.get("/validators").handler(ctx -> respond(ctx, OK, state.validators()));
        router.get("/peers").handler(ctx -> respond(ctx, OK, state.peers()));
        router.get("/health")
                .handler(ctx ->
                        respond(ctx, OK, JsonNodeFactory.instance.objectNode().put("status", "healthy")));
        router.get("/block/hash/:hash").handler(ctx -> block(ctx, state.chain().block(ctx.pathParam("hash"))));
        router.get("/block/:index").handler(this::blockByIndex);
        router.get("/balance/:address").handler(this::balance);
        router.post("/faucet/:address")
                .handler(ctx -> respond(ctx, ERROR, NodeJson.detail("the faucet does not work on this version")));
        router.route().failureHandler(NodeRoutes::onFailure);
        return router;
    }

    /** The real node mines a transfer with any timestamp, and then fails on every response that would include it. */
    private static void onFailure(final RoutingContext ctx) {
        if (ctx.failure() instanceof DateTimeException) {
            respond(ctx, ERROR, NodeJson.detail("Internal Server Error"));
        } else {
            ctx.next();
        }
    }

    private void restart(final RoutingContext ctx) {
        try {
            if (faults.takeRestart()) {
                state.restartFromGenesis();
            }
            ctx.next();
        } catch (final IOException ex) {
            respond(ctx, ERROR, NodeJson.detail(String.valueOf(ex.getMessage())));
        }
    }

    /** Delays a request for the node's simulated work, any injected delay, and its latency and rate limit. */
    private void delay(final RoutingContext ctx) {
        final boolean isPost = "POST".equals(ctx.request().method().name());
        final long delayMs = Math.max(state.busyForMs(), faults.responseDelayMs()) + pace.delayMs(isPost);
        if (delayMs <= 0) {
            ctx.next();
            return;
        }
        ctx.request().pause();
        vertx.setTimer(delayMs, id -> {
            ctx.request().resume();
            ctx.next();
        });
    }

    private void injectFault(final RoutingContext ctx) {
        final Fault fault = "GET".equals(ctx.request().method().name()) ? faults.reads() : faults.post();
        switch (fault) {
            case ANSWER_500 -> respond(ctx, ERROR, NodeJson.detail("Internal Server Error"));
            case REFUSE -> respond(ctx, BAD_REQUEST, NodeJson.detail(""));
            case HANG -> {}
            case GONE -> ctx.request().connection().close();
            default -> ctx.next();
        }
    }

    private void post(final RoutingContext ctx) {
        final Buffer body = ctx.body().buffer();
        if (body != null && faults.refuses(body.toString())) {
            respond(ctx, BAD_REQUEST, NodeJson.detail(""));
            return;
        }
        try {
            final Transaction transaction = state.post(body == null ? new byte[0] : body.getBytes());
            if (faults.post() == Fault.LOSE_ANSWER) {
                ctx.request().connection().close();
            } else {
                respond(ctx, OK, NodeJson.accepted(transaction));
            }
        } catch (final RefusedException ex) {
            respond(ctx, ex.status(), NodeJson.refusal(ex));
        } catch (final IOException ex) {
            respond(ctx, ERROR, NodeJson.detail(String.valueOf(ex.getMessage())));
        }
    }

    private void transaction(final RoutingContext ctx) {
        final Optional<ObjectNode> found =
                state.chain().transaction(ctx.pathParam("id")).map(NodeJson::transaction);
        work(
                ctx,
                NodeCosts.search(state.chain()),
                found.isPresent() ? OK : NOT_FOUND,
                found.orElse(NodeJson.detail("Transaction not found")));
    }

    private void transactions(final RoutingContext ctx) {
        if (faults.isUnreadable(ctx.pathParam("address"))) {
            respond(ctx, ERROR, NodeJson.detail("Internal Server Error"));
            return;
        }
        work(
                ctx,
                NodeCosts.search(state.chain()),
                OK,
                NodeJson.transactions(state.chain().transactionsOf(ctx.pathParam("address"))));
    }

    private void blockByIndex(final RoutingContext ctx) {
        try {
            block(ctx, state.chain().block(Integer.parseUnsignedInt(ctx.pathParam("index"))));
        } catch (final NumberFormatException ex) {
            respond(ctx, 422, NodeJson.detail("index should be a valid integer"));
        }
    }

    private void block(final RoutingContext ctx, final Optional<Block> block) {
        final Optional<JsonNode> found = block.map(
                        value -> NodeJson.block(value, NodeState.VALIDATOR).toString())
                .map(text -> JsonNodeFactory.instance.rawValueNode(new RawValue(faults.served(text))));
        respond(ctx, found.isPresent() ? OK : NOT_FOUND, found.orElse(NodeJson.detail("Block not found")));
    }

    private void balance(final RoutingContext ctx) {
        final String address = ctx.pathParam("address");
        final long balance = state.chain().confirmed(address) - state.chain().pendingOutgoing(address);
        if (balance < 0) {
            respond(ctx, ERROR, NodeJson.detail("Internal Server Error"));
        } else {
            respond(ctx, OK, NodeJson.balance(address, balance, state.chain().pendingIncoming(address)));
        }
    }

    /** Responds after the request's simulated processing time. */
    private void work(final RoutingContext ctx, final long workNs, final int status, final JsonNode body) {
        final long delayMs = state.work(workNs);
        if (delayMs <= 0) {
            respond(ctx, status, body);
        } else {
            vertx.setTimer(delayMs, id -> respond(ctx, status, body));
        }
    }

    private static void respond(final RoutingContext ctx, final int status, final JsonNode body) {
        ctx.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .end(body.toString());
    }
}
