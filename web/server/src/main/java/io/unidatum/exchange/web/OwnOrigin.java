package io.unidatum.exchange.web;

import io.vertx.core.net.HostAndPort;
import java.util.regex.Pattern;

/**
 * Checks whether a request comes from the gateway's own pages. Immutable.
 *
 * @param developmentMode whether requests without credentials are accepted. If so, the host must be an IP address or a
 *     local name, to prevent DNS rebinding attacks.
 */
public record OwnOrigin(boolean developmentMode) {
    private static final Pattern LOCAL_NAME = Pattern.compile(
            "\\[[0-9a-f:.]+]|[0-9.]+|[a-z0-9-]+|.+\\.(localhost|local|internal|lan|test|home\\.arpa)",
            Pattern.CASE_INSENSITIVE);

    /** Whether the Origin header matches the request's authority. Returns false if the authority is null. */
    public boolean isOwn(final String origin, final HostAndPort authority) {
        if (authority == null) {
            return false;
        }
        final String requested = authority.toString();
        final boolean same =
                origin.equalsIgnoreCase("http://" + requested) || origin.equalsIgnoreCase("https://" + requested);
        return same && (!developmentMode || LOCAL_NAME.matcher(authority.host()).matches());
    }
}
