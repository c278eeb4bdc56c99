package io.unidatum.exchange.settlement.decoin;

import java.net.URI;
import java.util.Objects;

/**
 * How posts reach the node where there is more than one ledger adapter: by the gate beside it.
 *
 * @param url of the gate, without a trailing slash.
 */
public record GateAccess(URI url, String secret) {
    /** Header of a post: the token of the sender's term. */
    public static final String TOKEN = "X-Fencing-Token";

    /** Header of a post: the transfer's id. */
    public static final String TRANSFER = "X-Transfer-Id";

    /** Header of an answer of the gate's own: its code, see {@link GateCode}. What the node answered has none. */
    public static final String CODE = "X-Gate-Code";

    /** Header of an answer of the gate's own: the greatest token that it has seen. */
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
