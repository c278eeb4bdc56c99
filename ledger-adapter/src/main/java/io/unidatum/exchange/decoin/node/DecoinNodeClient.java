package io.unidatum.exchange.decoin.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * An asynchronous HTTP client for a DeCoin node. Every future completes within a bounded time: a request's timeout,
 * plus one second for a post through the gate, or a few for a read that is repeated. A post is never repeated; the
 * caller decides that, after a lookup by id. Reads fail with a {@link NodeException}. Thread safe.
 */
public final class DecoinNodeClient implements AutoCloseable {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final long GRACE_MS = 1_000;

    /** The node returns the whole history of an address in one response. */
    private static final int MAX_RESPONSE_BYTES = 256 * 1024 * 1024;

    private final String url;
    private final Duration timeout;
    private final Runnable onResponse;
    private final GateAccess gate;
    private final BoundedHttpClient http;
    private final NodeReads reads;
    private final BlockReads blocks;
    private volatile long token;
    private volatile long greatestToken;

    /** Constructs a client; connects when needed. */
    public DecoinNodeClient(final URI url, final Duration timeout) {
        this(url, timeout, () -> {});
    }

    /**
     * Constructs a client with a completion callback; connects when needed.
     *
     * @param onResponse called after each future's completion, from any thread; must not block.
     */
    public DecoinNodeClient(final URI url, final Duration timeout, final Runnable onResponse) {
        this(url, timeout, onResponse, null);
    }

    /**
     * Constructs a client whose posts go through a gate; connects when needed.
     *
     * @param onResponse called after each future's completion, from any thread; must not block.
     * @param gate the gate through which to post, or null to post directly to the node.
     */
    public DecoinNodeClient(final URI url, final Duration timeout, final Runnable onResponse, final GateAccess gate) {
        this.gate = gate;
        this.onResponse = onResponse;
        final String text = url.toString();
        this.url = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        this.timeout = timeout;
        http = new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES);
        reads = new NodeReads(http, this.url);
        blocks = new BlockReads(reads);
    }

    /** Returns the classified cause of a failed read. Any other failure counts as transient. */
    public static NodeException failure(final CompletionException ex) {
        return ex.getCause() instanceof NodeException failure
                ? failure
                : new NodeException(String.valueOf(ex.getCause()), ex.getCause());
    }

    /** The node's URL without a trailing slash. */
    public String url() {
        return url;
    }

    /** Posts a transfer directly to the node, once. The future always completes normally. */
    public CompletableFuture<PostOutcome> post(final String body) {
        return post(HttpCall.postJson(url + "/transaction", body));
    }

    /**
     * Posts a transfer once, through the gate if there is one, under the last announced term.
     *
     * @return the outcome; the future always completes normally.
     */
    public CompletableFuture<PostOutcome> post(final String body, final String id) {
        return gate == null
                ? post(body)
                : post(authorized(HttpCall.postJson(gate.url() + "/transaction", body))
                        .header(GateAccess.TRANSFER, id)
                        .timeout(timeout.plusMillis(GRACE_MS)));
    }

    /**
     * Announces a term to the gate. Once the gate accepts it, no post from an earlier term is still in flight.
     *
     * @return an empty string on success, or else the reason; the future always completes normally. See also
     *     {@link #greatestToken()}.
     */
    public CompletableFuture<String> announce(final long newToken) {
        token(newToken);
        if (gate == null) {
            return CompletableFuture.completedFuture("");
        }
        final HttpCall request = authorized(HttpCall.post(gate.url() + GateAccess.ANNOUNCE, new byte[0]))
                .timeout(timeout.multipliedBy(2));
        return announced(http.sendAsync(request).handle((response, failure) -> {
            if (failure != null) {
                return "the gate does not answer (" + NodeResponses.shortened(failure.toString()) + ")";
            }
            noteToken(response);
            return response.statusCode() == OK
                    ? ""
                    : "the gate refused the term: " + response.statusCode() + " "
                            + NodeResponses.shortened(response.body());
        }));
    }

    /** Sets the token for posts without announcing it. The gate still treats a higher token as a new term. */
    public void token(final long newToken) {
        token = newToken;
    }

    /** Returns the highest token that the gate has reported; 0 if it has reported none. */
    public long greatestToken() {
        return greatestToken;
    }

    private HttpCall authorized(final HttpCall request) {
        request.header(GateAccess.TOKEN, Long.toString(token));
        return gate.secret().isEmpty() ? request : request.header("Authorization", "Bearer " + gate.secret());
    }

    private void noteToken(final HttpReply<String> response) {
        response.header(GateAccess.GREATEST).map(Long::parseLong).ifPresent(greatest -> {
            if (greatest > greatestToken) {
                greatestToken = greatest;
            }
        });
    }

    /** Maps a response generated by the gate, which must not be mistaken for a rejection by the node. */
    private PostOutcome ofGate(final String code, final HttpReply<String> response) {
        noteToken(response);
        boolean maybePosted = true;
        try {
            maybePosted = GateCode.valueOf(code).maybePosted();
        } catch (final IllegalArgumentException ex) {
            // A newer gate may send an unknown code. Assume that the transfer may have reached the node.
        }
        return new PostOutcome(
                maybePosted ? PostOutcome.Kind.IN_DOUBT : PostOutcome.Kind.NOT_SENT,
                "gate: " + NodeResponses.shortened(response.body()));
    }

    private CompletableFuture<PostOutcome> post(final HttpCall request) {
        return announced(http.sendAsync(request).handle((response, failure) -> {
            if (failure != null) {
                return outcomeOf(failure, gate == null ? "" : "the gate at " + gate.url() + " does not answer: ");
            }
            final Optional<String> code = response.header(GateAccess.CODE);
            if (code.isPresent()) {
                return ofGate(code.get(), response);
            }
            final int status = response.statusCode();
            if (status == OK) {
                return new PostOutcome(PostOutcome.Kind.ACCEPTED, "");
            }
            return new PostOutcome(
                    NodeResponses.isRefusal(status) ? PostOutcome.Kind.REFUSED : PostOutcome.Kind.IN_DOUBT,
                    "HTTP " + status + " " + NodeResponses.shortened(response.body()));
        }));
    }

    /**
     * Looks up a transfer by id. The node scans from its first block, so request the block instead if it is known.
     *
     * @return the first transfer with this id; empty if there is none.
     */
    public CompletableFuture<Optional<NodeTransaction>> transaction(final String id) {
        return announced(get("/transaction/" + id)
                .thenApply(response -> response.statusCode() == NOT_FOUND
                        ? Optional.empty()
                        : Optional.of(NodeResponses.transaction(NodeResponses.json(response)))));
    }

    /** The height of the chain, which is the index of its last block. */
    public CompletableFuture<Long> height() {
        return height(0);
    }

    /**
     * Finds the chain height by probing for blocks, which is fast on a chain of any length. The node's own height query
     * takes seconds on a long chain, and blocks its other work.
     *
     * @param near a previous height; the closer it is, the fewer requests are needed.
     * @return the index of its last block.
     */
    public CompletableFuture<Long> height(final long near) {
        return announced(blocks.height(near));
    }

    /** Returns the confirmed balance less pending spends, in base units. See {@link FloatStep} for rounding. */
    public CompletableFuture<Long> balance(final String address) {
        return announced(get("/balance/" + address).thenApply(NodeResponses::balance));
    }

    /** Returns the block at a height, which may be {@link NodeBlock#unserved}; empty above the tip. */
    public CompletableFuture<Optional<NodeBlock>> block(final long height) {
        return announced(blocks.read(height, NodeResponses::block, NodeBlock.unserved(height)));
    }

    /** As {@link #block}, but an unserved block lists one transfer, if a lookup by its id finds it there. */
    public CompletableFuture<Optional<NodeBlock>> blockWith(final long height, final String id) {
        return announced(block(height)
                .thenCompose(block -> block.isEmpty() || block.get().isServed()
                        ? CompletableFuture.completedFuture(block)
                        : transaction(id)
                                .thenApply(found -> Optional.of(NodeBlock.unserved(
                                        height,
                                        found.filter(each -> each.height() == height).stream()
                                                .toList())))));
    }

    /** Returns a block's raw JSON, which is a missing node if the block is unserved; empty above the tip. */
    public CompletableFuture<Optional<JsonNode>> rawBlock(final long height) {
        return announced(blocks.read(height, json -> json, MissingNode.getInstance()));
    }

    /**
     * All transfers from and to an address, pending ones included. The node looks through its whole chain for them.
     *
     * @return in the node's order.
     */
    public CompletableFuture<List<NodeTransaction>> transactions(final String address) {
        return announced(get("/transactions/" + address)
                .thenApply(response -> NodeResponses.history(NodeResponses.json(response))));
    }

    /** As {@link #transactions}, but empty if the node permanently refuses to list them. */
    public CompletableFuture<Optional<List<NodeTransaction>>> history(final String address) {
        return announced(transactions(address)
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> BlockReads.isPermanent(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure)));
    }

    /** Returns all pending transfers, in the node's order. */
    public CompletableFuture<List<NodeTransaction>> mempool() {
        return announced(
                get("/mempool").thenApply(response -> NodeResponses.transactions(NodeResponses.json(response))));
    }

    /** Returns the validators (block producers) known to the node, including its own. */
    public CompletableFuture<List<NodeValidator>> validators() {
        return announced(
                get("/validators").thenApply(response -> NodeResponses.validators(NodeResponses.json(response))));
    }

    /** The number of other nodes that the node is connected to. */
    public CompletableFuture<Integer> peers() {
        return announced(
                get("/peers").thenApply(response -> NodeResponses.json(response).size()));
    }

    /** Returns the raw JSON at a path such as {@code /block/7}; empty on HTTP 404. */
    public CompletableFuture<Optional<JsonNode>> read(final String path) {
        return announced(get(path)
                .thenApply(response -> response.statusCode() == NOT_FOUND
                        ? Optional.empty()
                        : Optional.of(NodeResponses.json(response))));
    }

    @Override
    public void close() {
        http.shutdown();
    }

    private <T> CompletableFuture<T> announced(final CompletableFuture<T> future) {
        future.whenComplete((result, failure) -> onResponse.run());
        return future;
    }

    private CompletableFuture<HttpReply<String>> get(final String path) {
        return reads.get(path);
    }

    private static PostOutcome outcomeOf(final Throwable failure, final String whose) {
        final boolean connected = !(failure instanceof ConnectException);
        return new PostOutcome(
                connected ? PostOutcome.Kind.IN_DOUBT : PostOutcome.Kind.NOT_SENT,
                whose + NodeResponses.shortened(failure.toString()));
    }
}
