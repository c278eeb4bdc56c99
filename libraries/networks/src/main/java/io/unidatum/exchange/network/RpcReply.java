package io.unidatum.exchange.network;

/** The outcome of one call in a batch. Exactly one of the two components is null. */
public record RpcReply<T>(T result, NodeException failure) {
    static <T> RpcReply<T> failed(final NodeException failure) {
        return new RpcReply<>(null, failure);
    }

    public boolean succeeded() {
        return failure == null;
    }

    /** Returns the result, or throws the failure. */
    public T get() throws NodeException {
        if (failure != null) {
            throw failure;
        }
        return result;
    }
}
