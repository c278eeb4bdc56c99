package io.unidatum.exchange.runtime;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the text files that people write or export. They are UTF-8, unless they begin with the byte-order mark of
 * UTF-16, as those from Windows may. The mark is not part of the text.
 */
public final class TextFile {
    private static final int MAX_CHARACTERS = 16 * 1024 * 1024;
    private static final int LONGEST_MARK = 3;
    private static final int CHUNK_LENGTH = 8 * 1024;
    private static final List<Charset> ENCODINGS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private TextFile() {}

    /** Thrown for content that is not text in a known encoding. The message names the file and says how to fix it. */
    public static final class EncodingException extends IOException {
        private static final long serialVersionUID = 1L;

        EncodingException(final String name, final Throwable cause) {
            super(name + ": the text is not UTF-8: save the file in that encoding, and uncompressed", cause);
        }
    }

    /**
     * Reads a whole file.
     *
     * @throws IOException if it cannot be read, has another encoding, or has more than 16 million characters.
     */
    public static String read(final Path file) throws IOException {
        final StringBuilder text = new StringBuilder();
        final char[] chunk = new char[CHUNK_LENGTH];
        try (Reader reader = open(file)) {
            for (int count = reader.read(chunk); count >= 0; count = reader.read(chunk)) {
                if (text.append(chunk, 0, count).length() > MAX_CHARACTERS) {
                    throw new IOException(file + " has more than " + MAX_CHARACTERS + " characters");
                }
            }
        }
        return text.toString();
    }

    /** Opens a file of any length. The reader throws an {@link EncodingException} when it meets another encoding. */
    public static BufferedReader open(final Path file) throws IOException {
        final PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), LONGEST_MARK);
        try {
            return new BufferedReader(new StrictReader(in, skipMark(in), file.toString()));
        } catch (final IOException ex) {
            in.close();
            throw new IOException(file + " cannot be read: " + ex.getMessage(), ex);
        }
    }

    private static Charset skipMark(final PushbackInputStream in) throws IOException {
        final byte[] start = in.readNBytes(LONGEST_MARK);
        for (final Charset encoding : ENCODINGS) {
            final byte[] mark = "\uFEFF".getBytes(encoding);
            if (start.length >= mark.length && Arrays.equals(start, 0, mark.length, mark, 0, mark.length)) {
                in.unread(start, mark.length, start.length - mark.length);
                return encoding;
            }
        }
        in.unread(start);
        return StandardCharsets.UTF_8;
    }

    private static final class StrictReader extends Reader {
        private final Reader decoded;
        private final String name;

        StrictReader(final InputStream in, final Charset encoding, final String name) {
            decoded = new InputStreamReader(in, encoding.newDecoder());
            this.name = name;
        }

        @Override
        public int read(final char[] buffer, final int offset, final int length) throws IOException {
            final int count;
            try {
                count = decoded.read(buffer, offset, length);
            } catch (final CharacterCodingException ex) {
                throw new EncodingException(name, ex);
            }
            // UTF-32, and UTF-16 without a mark, decode without an error, but leave zeros between the characters.
            for (int i = 0; i < count; i++) {
                if (buffer[offset + i] == 0) {
                    throw new EncodingException(name, null);
                }
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            decoded.close();
        }
    }
}
