package io.unidatum.exchange.benchmarks.book;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The report stream that the public benchmark requires of an engine. A report is four longs: header (type, side,
 * message number and quantity), order id (the taker's for a trade), price and maker id. The harness adapter's C code
 * depends on this layout.
 */
final class ReportLog extends Reports {
    private static final int STRIDE = 4;
    private static final int ACCEPTED = 0;
    private static final int TRADED = 1;
    private static final int CANCELLED = 2;
    private static final int REPLACED = 3;
    private static final int CANCEL_REJECTED = 4;
    private static final int REPLACE_REJECTED = 5;
    private static final int HASH_CHUNK_LENGTH = 8192;

    private long[] words = new long[STRIDE << 10];
    private int end;
    private int number;
    private long head;

    long[] words() {
        return words;
    }

    int size() {
        return end / STRIDE;
    }

    @Override
    void clear() {
        super.clear();
        end = 0;
    }

    @Override
    void message(final int newNumber, final long newHead) {
        number = newNumber;
        head = newHead;
    }

    @Override
    void accepted(final long id, final long price, final long quantity) {
        add(ACCEPTED, BookFlow.isSell(head), id, price, quantity, 0);
    }

    @Override
    void traded(final long makerId, final long takerId, final long price, final long quantity) {
        super.traded(makerId, takerId, price, quantity);
        add(TRADED, false, takerId, price, quantity, makerId);
    }

    @Override
    void cancelled(final long id, final boolean sell, final long price) {
        add(CANCELLED, sell, id, price, 0, 0);
    }

    @Override
    void replaced(final long id, final long price, final long quantity) {
        add(REPLACED, BookFlow.isSell(head), id, price, quantity, 0);
    }

    @Override
    void rejected(final long id) {
        add(BookFlow.kind(head) == BookFlow.CANCEL ? CANCEL_REJECTED : REPLACE_REJECTED, false, id, 0, 0, 0);
    }

    /** Computes the benchmark's hash: one line per report, sorted by message and type, with no final line feed. */
    String sha256() throws NoSuchAlgorithmException {
        final MessageDigest sha = MessageDigest.getInstance("SHA-256");
        final StringBuilder lines = new StringBuilder();
        int at = 0;
        while (at < end) {
            final int first = at;
            int types = 0;
            for (; at < end && number(at) == number(first); at += STRIDE) {
                types |= 1 << BookFlow.kind(words[at]);
            }
            for (; types != 0; types &= types - 1) {
                for (int report = first; report < at; report += STRIDE) {
                    if (BookFlow.kind(words[report]) == Integer.numberOfTrailingZeros(types)) {
                        line(report, lines);
                    }
                }
            }
            final boolean last = at == end;
            if (last || lines.length() > HASH_CHUNK_LENGTH) {
                sha.update(lines.toString().getBytes(StandardCharsets.US_ASCII), 0, lines.length() - (last ? 1 : 0));
                lines.setLength(0);
            }
        }
        return HexFormat.of().formatHex(sha.digest());
    }

    private void line(final int at, final StringBuilder text) {
        final int type = BookFlow.kind(words[at]);
        final long side = BookFlow.isSell(words[at]) ? 1 : 0;
        final long quantity = words[at] >>> Integer.SIZE;
        final long id = words[at + 1];
        final long price = words[at + 2];
        final long[] fields =
                switch (type) {
                    case ACCEPTED, REPLACED -> new long[] {number(at), side, id, price, quantity};
                    case TRADED -> new long[] {number(at), price, quantity, words[at + 3], id};
                    case CANCELLED -> new long[] {number(at), side, id, price};
                    default -> new long[] {number(at), id};
                };
        text.append(type);
        for (final long field : fields) {
            text.append(',').append(field);
        }
        text.append('\n');
    }

    private int number(final int at) {
        return (int) BookFlow.user(Integer.toUnsignedLong((int) words[at]));
    }

    private void add(
            final int type,
            final boolean sell,
            final long id,
            final long price,
            final long quantity,
            final long makerId) {
        final int at = end;
        if (at == words.length) {
            words = Arrays.copyOf(words, at * 2);
        }
        final long[] to = words;
        to[at] = BookFlow.head(type, sell, number) | quantity << Integer.SIZE;
        to[at + 1] = id;
        to[at + 2] = price;
        to[at + 3] = makerId;
        end = at + STRIDE;
    }
}
