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

    /** Whether the error reports a rate limit. The code must match, since a contract can revert with any message. */
    boolean isRateLimit() {
        return code == TOO_MANY_REQUESTS
                || code == LIMIT_EXCEEDED && RATE.matcher(message).find();
    }

    /**
     * Whether the error reports an exceeded size limit. Node implementations share no code for this, so the message is
     * matched. An unrecognised message only leads to a slower fallback.
     */
    boolean isSizeLimit() {
        return SIZE.matcher(message).find();
    }
}
