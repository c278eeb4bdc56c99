package io.unidatum.exchange.gateway.api;

import java.util.List;
import java.util.regex.Pattern;

/** Validates and matches CORS origins. Stateless. */
public final class Origins {
    /** The wildcard that matches every origin. */
    public static final String ALL = "*";

    private static final Pattern ORIGIN = Pattern.compile("https?://[a-z0-9.-]+(:[0-9]{1,5})?");

    private Origins() {}

    /** Whether this is an origin as a browser writes it, such as {@code https://example.com}, or {@link #ALL}. */
    public static boolean isValid(final String text) {
        return text.equals(ALL) || ORIGIN.matcher(text).matches();
    }

    /** Whether the list allows an origin. */
    public static boolean allow(final List<String> allowed, final String origin) {
        return allowed.contains(ALL) || allowed.contains(origin);
    }
}
