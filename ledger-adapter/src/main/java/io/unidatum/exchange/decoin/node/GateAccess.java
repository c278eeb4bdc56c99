package io.unidatum.exchange.decoin.node;

import java.net.URI;
import java.util.Objects;

/**
 * The address, secret and protocol constants of the gate, through which posts go when there are several ledger
 * adapters.
 *
 * @param url of the gate, without a trailing slash.
 */
public record GateAccess(URI url, String secret) {
    /** The request header with the sender's fencing token. */
    public static final String TOKEN = "X-Fencing-Token";

    /** The request header with the transfer's id. */
    public static final String TRANSFER = "X-Transfer-Id";

    /** The response header with the {@link GateCode}. It is absent from responses relayed from the node. */
    public static final String CODE = "X-Gate-Code";

    /** The header of the gate's own responses that gives the highest token it has seen. */
    public static final String GREATEST = "X-Gate-Token";

    /** Path at which a term's token is announced by POST, before anything is looked up or posted. */
    public static final String ANNOUNCE = "/gate/token";

    public GateAccess {
        Objects.requireNonNull(url, "url of the gate");
        Objects.requireNonNull(secret, "secret of the gate");
        final String text = url.toString();
        if (text.endsWith("/")) {
            url = URI.create(text.substring(0, text.length() - 1));
        }
    }

    @Override
    public String toString() {
        return "GateAccess[" + url + "]";
    }
}
