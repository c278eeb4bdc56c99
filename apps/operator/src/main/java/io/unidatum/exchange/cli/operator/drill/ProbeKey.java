package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.http.HttpCall;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The API key of the drill's account. */
final class ProbeKey {
    private static final Pattern ID = Pattern.compile("(?m)^X-API-Key: *([0-9]{1,20})\\r?\\n");
    private static final Pattern SECRET = Pattern.compile("(?m)^secret: *(\\p{XDigit}{64})\\r?\\n");
    private static final int MAX_BYTES = 4_096;

    private final String id;
    private final byte[] secret;

    private ProbeKey(final String id, final byte[] secret) {
        this.id = id;
        this.secret = secret;
    }

    /**
     * Reads the output of {@code exchange admin api-key}. It stops as soon as it has the key, because a container's
     * standard input may never end.
     *
     * @throws UserError if there is no key in it. The message quotes nothing of the input.
     */
    static ProbeKey read(final InputStream input) throws IOException {
        final StringBuilder text = new StringBuilder();
        int next = 0;
        while (next >= 0 && text.length() < MAX_BYTES) {
            next = input.read();
            text.append(next < 0 ? '\n' : (char) next);
            final Matcher id = ID.matcher(text);
            final Matcher secret = SECRET.matcher(text);
            if ((next < 0 || next == '\n') && id.find() && secret.find()) {
                return new ProbeKey(id.group(1), HexFormat.of().parseHex(secret.group(1)));
            }
        }
        throw new UserError(
                "--key-file must have the lines 'X-API-Key:' and 'secret:' that 'exchange admin api-key' " + "prints");
    }

    /** Adds the headers that authenticate a request. {@code signed} is the text that follows the timestamp. */
    HttpCall sign(final HttpCall call, final long timestampMs, final String signed) {
        final byte[] text = (timestampMs + "\n" + signed).getBytes(StandardCharsets.UTF_8);
        return call.header("X-API-Key", id)
                .header("X-Timestamp", Long.toString(timestampMs))
                .header("X-Signature", HexFormat.of().formatHex(Hmac.of(secret, text)));
    }
}
