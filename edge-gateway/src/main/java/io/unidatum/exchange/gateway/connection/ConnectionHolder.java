package io.unidatum.exchange.gateway.connection;

import io.unidatum.exchange.gateway.api.ApiError;

/** A client's session that can hold a logical connection. Called on the event loop of {@link LogicalConnections}. */
public interface ConnectionHolder {
    /** The logical connection that it holds; null if it holds none. */
    LogicalConnection logical();

    /** Gives it a connection to hold; null takes it away. */
    void logical(LogicalConnection held);

    /** Another session holds the connection now: this one is to end. */
    void superseded(ApiError error);
}
