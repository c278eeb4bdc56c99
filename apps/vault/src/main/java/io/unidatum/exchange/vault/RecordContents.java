package io.unidatum.exchange.vault;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.RecordIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed bytes of the vault's file. The first line has the header, and each further line a version of a payment.
 *
 * <p>The identity is a second JSON value on the first line. Versions 0.4.0 and 0.5.0 reject unknown fields, but read
 * only the first value of a line, so they still open the file.
 *
 * @param payments the newest version of each payment, by number.
 * @param length the number of bytes in whole lines. A crash can leave part of a line behind them.
 */
record RecordContents(Header header, RecordIdentity identity, SortedMap<Long, Payment> payments, int length) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * States which withdrawals the file covers.
     *
     * @param beganMs withdrawals requested before this time may have payments that are not in the file.
     * @param unsigned earlier withdrawals that are known to have no payment.
     */
    record Header(long beganMs, Set<Payment.Withdrawal> unsigned) {}

    /**
     * Parses the whole lines.
     *
     * @throws IOException if one is damaged, or there is none.
     */
    static RecordContents parse(final byte[] bytes) throws IOException {
        int end = endOfLine(bytes, 0);
        if (end < 0) {
            throw new IOException("it has no first line");
        }
        final Header header;
        final RecordIdentity identity;
        try (JsonParser line = MAPPER.createParser(bytes, 0, end)) {
            header = read(line, Header.class);
            identity = line.nextToken() == null ? RecordIdentity.NONE : read(line, RecordIdentity.class);
        }
        final SortedMap<Long, Payment> payments = new TreeMap<>();
        int begin = end + 1;
        for (end = endOfLine(bytes, begin); end >= 0; end = endOfLine(bytes, begin)) {
            try (JsonParser line = MAPPER.createParser(bytes, begin, end - begin)) {
                final Payment payment = read(line, Payment.class);
                payments.put(payment.number(), payment);
            }
            begin = end + 1;
        }
        return new RecordContents(header, identity, payments, begin);
    }

    /** Formats a whole file. */
    static byte[] format(final Header header, final RecordIdentity identity, final Collection<Payment> payments)
            throws IOException {
        final StringBuilder text = new StringBuilder(MAPPER.writeValueAsString(header));
        text.append(' ').append(MAPPER.writeValueAsString(identity)).append('\n');
        for (final Payment payment : payments) {
            text.append(line(payment));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    static String line(final Payment payment) throws IOException {
        return MAPPER.writeValueAsString(payment) + "\n";
    }

    /** Whether these contents have a payment with all of its versions. */
    boolean has(final Payment payment) {
        final Payment own = payments.get(payment.number());
        return own != null
                && own.ids().containsAll(payment.ids())
                && own.withdrawals().equals(payment.withdrawals());
    }

    private static <T> T read(final JsonParser line, final Class<T> type) throws IOException {
        final T value = MAPPER.readValue(line, type);
        if (value == null) {
            throw new IOException("a line has no value");
        }
        return value;
    }

    private static int endOfLine(final byte[] bytes, final int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                return i;
            }
        }
        return -1;
    }
}
