package io.unidatum.exchange.network;

import java.io.Serializable;
import java.util.regex.Pattern;

/**
 * The error object of a JSON-RPC response, with its texts shortened.
 *
 * @param code 0 if the node gave none.
 * @param data empty if the node gave none.
 */
public record RpcError(int code, String message, String data) implements Serializable {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int LIMIT_EXCEEDED = -32_005;
    private static final Pattern RATE = Pattern.compile("rate|request", Pattern.CASE_INSENSITIVE);
    private static final Pattern SIZE = Pattern.compile("response.* too (large|big)", Pattern.CASE_INSENSITIVE);

    /** Requires a matching error code, since a contract can revert with any message. */
    boolean isRateLimit() {
        return code == TOO_MANY_REQUESTS
                || code == LIMIT_EXCEEDED && RATE.matcher(message).find();
    }

    /** Clients have no common code for this. An error that is not recognised only takes a slower path. */
    boolean isSizeLimit() {
        return SIZE.matcher(message).find();
    }
}
