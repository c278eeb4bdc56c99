package io.unidatum.exchange.network;

import java.io.IOException;
import java.util.Optional;

/** A node did not respond, or not with what is needed. The message never contains a secret. */
public final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final RpcError error;
    private final boolean refusal;

    /** What went wrong. */
    public enum Kind {
        /** There was no connection, an HTTP error, or the node is not ready. */
        UNAVAILABLE,
        /** The response was not complete by the deadline. */
        TIMEOUT,
        /** The node wants fewer requests. */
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

    /** It is a refusal if the network would never do what was asked for, so that asking again is of no use. */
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

    /** Whether the network would never do what was asked for. */
    public boolean isRefusal() {
        return refusal;
    }
}
