package io.unidatum.exchange.network;

import java.io.IOException;
import java.util.Optional;

/** A request to a node failed or returned an unusable response. The message never contains a secret. */
public final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final RpcError error;
    private final boolean refusal;

    /** The category of the failure. */
    public enum Kind {
        /** The connection failed, the node returned an HTTP error, or it is not ready. */
        UNAVAILABLE,
        /** The response was not complete by the deadline. */
        TIMEOUT,
        /** The node's rate limit was exceeded. */
        RATE_LIMITED,
        /** The response exceeds a size limit. */
        TOO_LARGE,
        /** The response was not understood. */
        MALFORMED,
        /** The node responded with a JSON-RPC error. */
        ERROR
    }

    public NodeException(final String message) {
        this(message, false);
    }

    /** Creates an exception. A refusal is a definite rejection of the request, as opposed to a transient failure. */
    public NodeException(final String message, final boolean refusal) {
        this(message, Kind.UNAVAILABLE, null, refusal);
    }

    public NodeException(final String message, final Throwable cause) {
        this(message);
        initCause(cause);
    }

    public NodeException(final String message, final Kind kind) {
        this(message, kind, null, false);
    }

    public NodeException(final String message, final RpcError error) {
        this(message, Kind.ERROR, error, false);
    }

    private NodeException(final String message, final Kind kind, final RpcError error, final boolean refusal) {
        super(message);
        this.kind = kind;
        this.error = error;
        this.refusal = refusal;
    }

    public Kind kind() {
        return kind;
    }

    /** The node's own error; present only for {@link Kind#ERROR}. */
    public Optional<RpcError> rpcError() {
        return Optional.ofNullable(error);
    }

    /** Whether the response exceeds our size limit or the node's. */
    public boolean isTooLarge() {
        return kind == Kind.TOO_LARGE || error != null && error.isSizeLimit();
    }

    /** Whether the request was definitely rejected, as opposed to failing transiently. */
    public boolean isRefusal() {
        return refusal;
    }
}
