package io.unidatum.exchange.runtime.settings;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Checks of single settings; each throws {@link IllegalArgumentException} with a message that names the setting. */
public final class Checks {
    private static final int MAX_PORT = 65_535;

    private Checks() {}

    public static void check(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    public static void port(final String name, final int port, final int min) {
        check(port >= min && port <= MAX_PORT, name + ": " + port + " is not a port");
    }

    public static void range(final String name, final long value, final long min, final long max) {
        check(value >= min && value <= max, name + ": " + value + " is not in " + min + " to " + max);
    }

    public static void endpoint(final String name, final String endpoint) {
        check(
                endpoint.matches("[A-Za-z0-9._-]+:[0-9]{1,5}"),
                name + ": '" + endpoint + "' is not a host and port, HOST:PORT");
        port(name, Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1)), 1);
    }

    public static void url(final String name, final String url) {
        if (url.isEmpty()) {
            return;
        }
        final URI uri;
        try {
            uri = URI.create(url);
        } catch (final IllegalArgumentException ex) {
            throw new IllegalArgumentException(name + ": '" + url + "' is not a URL", ex);
        }
        final boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        check(http && uri.getHost() != null, name + ": '" + url + "' is not an http or https URL");
    }

    /** Checks the length of a secret, if it is set. */
    public static void length(final String name, final Secret secret, final int minimum) {
        check(
                secret == null || secret.value().length() >= minimum,
                name + " must be at least " + minimum + " characters long");
    }

    /** Checks that no two settings use the same port. The map is keyed by setting name. */
    public static void distinctPorts(final Map<String, Integer> ports) {
        final Map<Integer, String> names = new HashMap<>();
        new TreeMap<>(ports).forEach((name, port) -> {
            final String other = names.put(port, name);
            check(
                    port == 0 || other == null,
                    other + " and " + name + " are both " + port + ": choose two different ports");
        });
    }
}
