package io.unidatum.exchange.network;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the vault's record of payments, and the vault that may continue it.
 *
 * @param id random, and chosen when the record is created; empty for a record of version 0.5.0 or earlier.
 * @param epoch the number of times that a standby has taken the record over.
 */
public record RecordIdentity(String id, long epoch) {
    public static final RecordIdentity NONE = new RecordIdentity("", 0);

    private static final Pattern TEXT = Pattern.compile("([0-9a-f-]{0,36})\\.(\\d{1,18})");

    /** Creates the identity of a new record. */
    public static RecordIdentity random() {
        return new RecordIdentity(UUID.randomUUID().toString(), 0);
    }

    /**
     * Parses the result of {@link #text}. Earlier versions send none, so null gives {@link #NONE}.
     *
     * @throws IllegalArgumentException if the text is malformed.
     */
    public static RecordIdentity parse(final String text) {
        if (text == null) {
            return NONE;
        }
        final Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("the identity of the vault's record is malformed");
        }
        return new RecordIdentity(parts.group(1), Long.parseLong(parts.group(2)));
    }

    public String text() {
        return id + "." + epoch;
    }

    /** Returns the identity with which a standby continues this record. */
    public RecordIdentity next() {
        return equals(NONE) ? random() : new RecordIdentity(id, epoch + 1);
    }

    /** Whether both are known to be the same record. */
    public boolean isSameRecord(final RecordIdentity other) {
        return !id.isEmpty() && id.equals(other.id);
    }

    /** Whether this identity belongs to a vault that has taken over from the other's. */
    public boolean supersedes(final RecordIdentity other) {
        return isSameRecord(other) && epoch > other.epoch;
    }
}
