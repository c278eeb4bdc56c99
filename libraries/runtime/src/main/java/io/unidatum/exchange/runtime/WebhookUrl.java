package io.unidatum.exchange.runtime;

import io.unidatum.exchange.runtime.settings.Checks;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A customer's webhook URL, validated syntactically without resolving the host. Gateways check it at registration, and
 * the sender again before each delivery.
 *
 * @param host in lower case.
 * @param target path and query, in ASCII.
 */
public record WebhookUrl(boolean isTls, String host, int port, String target) {
    private static final int MAX_LENGTH = 1_000;
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int FIRST_USER_PORT = 1_024;
    private static final int MAX_PORT = 65_535;

    /** Matches a host name. Its last label must begin with a letter, which excludes IP addresses in any notation. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9.-]{1,250}\\.[a-z][a-z0-9-]+");

    /**
     * Parses and validates a URL.
     *
     * @param allowsLocalhost true in development mode, to also allow localhost, even over plain HTTP.
     * @throws IllegalArgumentException with a customer-facing message if the URL is not allowed.
     */
    public static WebhookUrl parse(final String text, final boolean allowsLocalhost) {
        Checks.check(text.length() <= MAX_LENGTH, "the URL is longer than " + MAX_LENGTH + " characters");
        final URI uri = uri(text);
        final boolean isTls = "https".equalsIgnoreCase(uri.getScheme());
        final String host = uri.getHost() == null ? "" : uri.getHost().toLowerCase(Locale.ROOT);
        final boolean isLocal = allowsLocalhost && isLocalhost(host);
        Checks.check(isTls || isLocal && "http".equalsIgnoreCase(uri.getScheme()), "the URL must begin with https://");
        Checks.check(
                isLocal || NAME.matcher(host).matches(),
                "the URL needs a public host name in ASCII, such as hooks.example.com, not an IP address");
        Checks.check(uri.getRawUserInfo() == null, "the URL must not have a user or password: check the signature");
        Checks.check(uri.getRawFragment() == null, "the URL must not have a fragment: write # as %23");
        final int port = uri.getPort() >= 0 ? uri.getPort() : isTls ? HTTPS_PORT : HTTP_PORT;
        Checks.check(
                port == (isTls ? HTTPS_PORT : HTTP_PORT) || port >= FIRST_USER_PORT && port <= MAX_PORT,
                "the URL's port must be 443, or from 1024 to 65535");
        final String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        return new WebhookUrl(isTls, host, port, uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery());
    }

    /** Whether a host is literally {@code localhost} or {@code 127.0.0.1}. */
    public static boolean isLocalhost(final String host) {
        return host.equals("localhost") || host.equals("127.0.0.1");
    }

    private static URI uri(final String text) {
        Checks.check(
                text.chars().allMatch(c -> c > ' ' && c <= '~'),
                "the URL has a space or a character outside ASCII: use percent-encoding, or Punycode for the host");
        try {
            return new URI(text);
        } catch (final URISyntaxException ex) {
            throw new IllegalArgumentException("the URL cannot be read: " + ex.getReason(), ex);
        }
    }
}
