package io.unidatum.exchange.gateway.web;

import io.vertx.core.net.HostAndPort;
import java.util.regex.Pattern;

/**
 * Tells requests of the gateway's own page from those of other pages. Immutable.
 *
 * @param developmentMode whether requests without credentials are carried out. Then the page must have been opened by a
 *     name that nobody outside can point at this machine: else a stranger's page could call itself our own by having
 *     its name resolve to this gateway.
 */
public record OwnOrigin(boolean developmentMode) {
    private static final Pattern LOCAL_NAME = Pattern.compile(
            "\\[[0-9a-f:.]+]|[0-9.]+|[a-z0-9-]+|.+\\.(localhost|local|internal|lan|test|home\\.arpa)",
            Pattern.CASE_INSENSITIVE);

    /** Whether a request's page came from the authority that it went to, which is null if it does not say. */
    public boolean isOwn(final String origin, final HostAndPort authority) {
        if (authority == null) {
            return false;
        }
        final String asked = authority.toString();
        final boolean same = origin.equalsIgnoreCase("http://" + asked) || origin.equalsIgnoreCase("https://" + asked);
        return same && (!developmentMode || LOCAL_NAME.matcher(authority.host()).matches());
    }
}
