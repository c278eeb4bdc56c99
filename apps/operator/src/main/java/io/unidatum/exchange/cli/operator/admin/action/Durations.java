package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between nanoseconds and durations such as 500ms, 30s, 5m, 1h and 1d. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");
    private static final long MILLISECOND = 1_000_000L;
    private static final long SECOND = 1_000 * MILLISECOND;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private Durations() {}

    /** Parses a duration into nanoseconds; 0 needs no unit. */
    public static long parse(final String text) {
        if (text.equals("0")) {
            return 0;
        }
        final Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new UserError(text + " is not a duration: write 500ms, 30s, 5m, 1h or 1d");
        }
        final long count = Long.parseLong(matcher.group(1));
        final long unit = unit(matcher.group(2));
        if (count > Long.MAX_VALUE / unit) {
            throw new UserError(text + " is too long a duration");
        }
        return count * unit;
    }

    /** Parses the length of a halt or an auction. */
    public static long parseStatusLength(final String text) {
        final long ns = parse(text);
        if (ns > EngineLimits.MAX_STATUS_DURATION_NS) {
            throw Rejects.error(RejectReason.INVALID_DURATION);
        }
        return ns;
    }

    /** Formats a duration in the largest unit of which it is a whole number, such as 30s. */
    public static String format(final long ns) {
        for (final String unit : new String[] {"d", "h", "m", "s", "ms"}) {
            if (ns % unit(unit) == 0) {
                return ns == 0 ? "0" : ns / unit(unit) + unit;
            }
        }
        return ns + "ns";
    }

    private static long unit(final String name) {
        return switch (name) {
            case "ms" -> MILLISECOND;
            case "s" -> SECOND;
            case "m" -> MINUTE;
            case "h" -> HOUR;
            default -> DAY;
        };
    }
}
