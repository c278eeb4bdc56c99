package io.unidatum.exchange.gateway.core.connection;

import io.unidatum.exchange.gateway.api.ApiError;

/** A client's session that can hold a logical connection. Called on the event loop of {@link LogicalConnections}. */
public interface ConnectionHolder {
    /** Returns the session's logical connection, or null. */
    LogicalConnection logical();

    /** Sets the session's logical connection; null clears it. */
    void logical(LogicalConnection held);

    /** Called when another session has taken over the connection. This session must end. */
    void superseded(ApiError error);
}
