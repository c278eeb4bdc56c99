package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.Decimal8;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

/**
 * Formats the values that an action has parsed, each with its unit.
 *
 * <p>Scripts match the beginning of an action's first line and the sequence at its end, so values go between the two.
 */
public final class Echo {
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendLiteral(" UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Echo() {}

    /** Returns a text such as {@code 12.5 USD}. */
    public static String amount(final long units, final AssetView asset) {
        return Decimal8.format(units) + " " + asset.name();
    }

    /** Returns a text such as {@code 2027-03-01 14:00:00 UTC}, which options accept again. */
    public static String time(final long epochNs) {
        return TIME.format(Instant.ofEpochSecond(0, epochNs));
    }

    /** Returns the end of an action's first line. A command that has caused no event has no sequence. */
    public static String sequence(final CommandResult result) {
        return result.lastSequence() == 0 ? "" : " (sequence " + result.lastSequence() + ")";
    }

    public static String warning(final String text) {
        return "Warning: " + text;
    }
}
