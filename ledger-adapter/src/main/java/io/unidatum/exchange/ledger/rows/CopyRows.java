package io.unidatum.exchange.ledger.rows;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.agrona.ExpandableArrayBuffer;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.core.Oid;

/**
 * Buffers new rows of one table in PostgreSQL's binary COPY format. The buffer can be sent again on a retry, unless
 * {@link #sendAhead} is used. Fields must be written in column order. Not thread safe.
 */
public final class CopyRows {
    private static final byte[] HEADER = {
        'P', 'G', 'C', 'O', 'P', 'Y', '\n', (byte) 0xff, '\r', '\n', 0, 0, 0, 0, 0, 0, 0, 0, 0
    };
    private static final short TRAILER = -1;
    private static final int NULL_LENGTH = -1;
    private static final byte JSONB_VERSION = 1;
    private static final int INITIAL_CAPACITY = 4096;
    private static final int CHUNK_LENGTH = 64 * 1024;
    private static final long POSTGRES_EPOCH_MICROS = 946_684_800_000_000L;

    private final String sql;
    private final int columns;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(INITIAL_CAPACITY);
    private int length;
    private int rows;
    /** The COPY that {@link #sendAhead} has started; otherwise null. */
    private CopyIn started;

    CopyRows(final String table, final String... columns) {
        this.sql = "COPY " + table + " (" + String.join(", ", columns) + ") FROM STDIN (FORMAT binary)";
        this.columns = columns.length;
        buffer.putBytes(0, HEADER);
        length = HEADER.length;
    }

    /** Begins a row. The caller then writes its fields in column order. */
    public CopyRows row() {
        putRawShort(columns);
        rows++;
        return this;
    }

    public CopyRows putLong(final long value) {
        putRawInt(Long.BYTES);
        return putRawLong(value);
    }

    public CopyRows putInt(final int value) {
        putRawInt(Integer.BYTES);
        return putRawInt(value);
    }

    public CopyRows putShort(final int value) {
        putRawInt(Short.BYTES);
        return putRawShort(value);
    }

    public CopyRows putBoolean(final boolean value) {
        putRawInt(1);
        return putRawByte((byte) (value ? 1 : 0));
    }

    /** Writes a timestamptz, truncated to microseconds. */
    public CopyRows putTime(final long epochNs) {
        return putLong(TimeUnit.NANOSECONDS.toMicros(epochNs) - POSTGRES_EPOCH_MICROS);
    }

    /** Writes a timestamptz, truncated to microseconds, or NULL for 0. */
    CopyRows putTimeOrNull(final long epochNs) {
        return epochNs == 0 ? putNull() : putTime(epochNs);
    }

    public CopyRows putUuid(final long high, final long low) {
        putRawInt(2 * Long.BYTES);
        putRawLong(high);
        return putRawLong(low);
    }

    public CopyRows putBytes(final byte[] value) {
        putRawInt(value.length);
        return putRawBytes(value);
    }

    public CopyRows putText(final String value) {
        return putBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    CopyRows putJson(final String json) {
        final byte[] text = json.getBytes(StandardCharsets.UTF_8);
        putRawInt(1 + text.length);
        putRawByte(JSONB_VERSION);
        return putRawBytes(text);
    }

    /** Writes a bigint, or NULL if it equals {@code nullValue}. */
    public CopyRows putLongOrNull(final long value, final long nullValue) {
        return value == nullValue ? putNull() : putLong(value);
    }

    /** Writes a bigint that is often 0, as NULL in that case, which takes no space. */
    CopyRows putAmount(final long value) {
        return putLongOrNull(value, 0);
    }

    /** Writes a smallint array with one element for each item. There must be at least one. */
    <T> CopyRows putShorts(final List<T> items, final ToIntFunction<T> element) {
        final int dimensions = 1;
        final int hasNulls = 0;
        final int lowerBound = 1;
        putRawInt(5 * Integer.BYTES + items.size() * (Integer.BYTES + Short.BYTES));
        putRawInt(dimensions).putRawInt(hasNulls).putRawInt(Oid.INT2);
        putRawInt(items.size()).putRawInt(lowerBound);
        for (final T item : items) {
            putShort(element.applyAsInt(item));
        }
        return this;
    }

    public CopyRows putNull() {
        return putRawInt(NULL_LENGTH);
    }

    int size() {
        return rows;
    }

    void clear() {
        length = HEADER.length;
        rows = 0;
    }

    /**
     * Sends the buffered rows if they fill a chunk, so that the buffer stays small and PostgreSQL works while further
     * rows are encoded. The connection can then be used for nothing else until {@link #copyTo} has sent the rest.
     */
    void sendAhead(final PGConnection connection) throws SQLException {
        if (length >= CHUNK_LENGTH) {
            if (started == null) {
                started = connection.getCopyAPI().copyIn(sql);
            }
            started.writeToCopy(buffer.byteArray(), 0, length);
            length = 0;
        }
    }

    /**
     * Sends the rows, if there are any, as part of the connection's transaction.
     *
     * @throws SQLException if PostgreSQL refuses them or cannot be reached.
     */
    void copyTo(final PGConnection connection) throws SQLException {
        if (rows == 0) {
            return;
        }
        buffer.putShort(length, TRAILER, ByteOrder.BIG_ENDIAN);
        final CopyIn copy = started == null ? connection.getCopyAPI().copyIn(sql) : started;
        copy.writeToCopy(buffer.byteArray(), 0, length + Short.BYTES);
        final long copied = copy.endCopy();
        if (copied != rows) {
            throw new LedgerFault("PostgreSQL took " + copied + " of " + rows + " rows: " + sql);
        }
    }

    private CopyRows putRawLong(final long value) {
        buffer.putLong(length, value, ByteOrder.BIG_ENDIAN);
        length += Long.BYTES;
        return this;
    }

    private CopyRows putRawInt(final int value) {
        buffer.putInt(length, value, ByteOrder.BIG_ENDIAN);
        length += Integer.BYTES;
        return this;
    }

    private CopyRows putRawShort(final int value) {
        buffer.putShort(length, (short) value, ByteOrder.BIG_ENDIAN);
        length += Short.BYTES;
        return this;
    }

    private CopyRows putRawByte(final byte value) {
        buffer.putByte(length++, value);
        return this;
    }

    private CopyRows putRawBytes(final byte[] value) {
        buffer.putBytes(length, value);
        length += value.length;
        return this;
    }
}
