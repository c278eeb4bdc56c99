package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The id and hex-encoded secret of an API key. */
public record ApiKey(String id, String secret) {
    private static final Pattern ID = Pattern.compile("X-API-Key: *(\\S+)");
    private static final Pattern SECRET = Pattern.compile("secret: *(\\S+)");

    /** Creates a key with {@code exchange admin api-key}. */
    public static ApiKey make(final RunningExchange exchange, final long account) {
        return parse(exchange.run(0, "admin", "api-key", Long.toString(account)));
    }

    /** Reads the key from the output of {@code exchange admin api-key}. */
    public static ApiKey parse(final String text) {
        return new ApiKey(find(ID, text), find(SECRET, text));
    }

    /** Returns the hex signature for the native API. */
    public String sign(final String text) {
        return HexFormat.of()
                .formatHex(Hmac.of(HexFormat.of().parseHex(secret), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the hex signature for the common spot API, which uses the secret's hex text as the HMAC key. */
    public String signSpot(final String text) {
        return Hmac.sign(secret, text);
    }

    private static String find(final Pattern pattern, final String text) {
        final Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalStateException("no new API key, but: " + text);
        }
        return matcher.group(1);
    }
}
