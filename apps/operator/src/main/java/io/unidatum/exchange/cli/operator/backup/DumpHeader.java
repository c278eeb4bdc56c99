package io.unidatum.exchange.cli.operator.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The versions at the start of a dump in pg_dump's custom format. They are read here because pg_restore refuses even
 * the header of a newer dump.
 *
 * @param server the version of the server that was dumped.
 * @param program the major version of pg_dump.
 */
record DumpHeader(PostgresVersion server, int program) {
    private static final byte[] MAGIC = "PGDMP".getBytes(StandardCharsets.US_ASCII);
    private static final String NO_DUMP = "this is no dump of PostgreSQL: use another backup";
    private static final int TIME_FIELDS = 7;
    private static final int MAX_TEXT_LENGTH = 1_024;

    /** From this minor version of the format on, a byte names the compression in place of an integer. */
    private static final int COMPRESSION_BYTE_SINCE = 15;

    /** Reads the start of a dump, and closes the stream. */
    static DumpHeader read(final InputStream dump) throws IOException {
        try (DataInputStream in = new DataInputStream(dump)) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new IOException(NO_DUMP);
            }
            // The format's major, minor and revision, the sizes of an integer and an offset, and the kind of archive.
            final byte[] layout = new byte[6];
            in.readFully(layout);
            if (layout[1] >= COMPRESSION_BYTE_SINCE) {
                in.readByte();
            } else {
                readInteger(in);
            }
            for (int i = 0; i < TIME_FIELDS; i++) {
                readInteger(in);
            }
            // The database's name precedes the versions.
            readText(in);
            return new DumpHeader(readVersion(in), readVersion(in).major());
        } catch (final EOFException ex) {
            throw new IOException(NO_DUMP, ex);
        }
    }

    /** Fails if a server of this major version could not load the dump, whose SQL is that of pg_dump's version. */
    void requireRestorableTo(final int major) throws IOException {
        if (program > major) {
            throw new IOException("pg_dump " + program + " made this dump, so PostgreSQL " + major
                    + " cannot restore it: take a backup with pg_dump " + major);
        }
    }

    private static PostgresVersion readVersion(final DataInputStream in) throws IOException {
        return PostgresVersion.of(readText(in)).orElseThrow(() -> new IOException(NO_DUMP));
    }

    private static String readText(final DataInputStream in) throws IOException {
        final int length = readInteger(in);
        if (length < 0 || length > MAX_TEXT_LENGTH) {
            throw new IOException(NO_DUMP);
        }
        return new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    /** An integer is a byte for its sign, followed by four little-endian bytes. */
    private static int readInteger(final DataInputStream in) throws IOException {
        final boolean isNegative = in.readBoolean();
        final int magnitude = Integer.reverseBytes(in.readInt());
        return isNegative ? -magnitude : magnitude;
    }
}
