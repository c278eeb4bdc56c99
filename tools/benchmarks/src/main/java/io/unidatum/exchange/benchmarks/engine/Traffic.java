package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The form in which a gateway's commands reach the state machine.
 *
 * @param encoding the encoding version that is switched on.
 * @param hasClientIds true if clients supply the request ids, so that the request store remembers every command.
 * @param validNs the time for which a command is valid.
 */
public record Traffic(int encoding, boolean hasClientIds, long validNs) {
    /** The first version that tracks positions, on which the flows depend. */
    private static final int MIN_ENCODING = 2;

    /** Reads {@code ENCODING}, which is limited to this build's newest, {@code IDS} and {@code VALID_MS}. */
    public static Traffic of(final Settings settings, final long defaultValidMs) {
        final String ids = settings.word("IDS", "number");
        if (!ids.equals("number") && !ids.equals("client")) {
            throw new IllegalArgumentException("IDS=" + ids + " must be number or client");
        }
        return new Traffic(
                Math.min(EncodingVersions.LAST, settings.count("ENCODING", EncodingVersions.LAST, MIN_ENCODING)),
                ids.equals("client"),
                TimeUnit.MILLISECONDS.toNanos(settings.number("VALID_MS", defaultValidMs, 1)));
    }

    /** Whether commands are numbered and travel in groups. */
    public boolean hasGroups() {
        return encoding >= EncodingVersions.GROUPS;
    }

    public CommandIdentity identity() {
        return hasClientIds ? CommandIdentity.REQUEST_ID : CommandIdentity.GATEWAY_NUMBER;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "encoding version %d, commands identified by %s and valid for %,d ms",
                encoding,
                hasGroups() && !hasClientIds ? "number" : "request id",
                TimeUnit.NANOSECONDS.toMillis(validNs));
    }
}
