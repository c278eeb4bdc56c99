package io.unidatum.exchange.runtime;

import com.glaforge.i18n.io.SmartEncodingInputStream;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.CharacterFilterReader;

/**
 * Reads the text files that people write or export: UTF-8, UTF-16 with a byte-order mark, or else Windows-1252. Marks,
 * which joined files also have inside, are not part of the text. Not for settings or for files that hold a password: a
 * wrong guess or a dropped mark would change the secret.
 */
public final class TextFile {
    private static final int MAX_BYTES = 32 << 20;
    private static final int SAMPLE_BYTES = 1 << 20;
    private static final int MARK = 0xFEFF;
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /** The decoder does not examine the last bytes of its buffer. */
    private static final int MARGIN = 8;

    private TextFile() {}

    /**
     * Reads a whole file.
     *
     * @throws IOException if it cannot be read, or is larger than 32 MiB.
     */
    public static String read(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException(file + " is larger than 32 MiB");
            }
            return IOUtils.toString(open(content));
        }
    }

    /** Opens a file of any length. Its first MiB decides the encoding. */
    public static Reader open(final Path file) throws IOException {
        // The decoder reads one byte at a time beyond its sample.
        return decode(new BufferedInputStream(Files.newInputStream(file)), SAMPLE_BYTES);
    }

    /** Opens a file's content. All of it decides the encoding. */
    public static Reader open(final byte[] content) throws IOException {
        return decode(new ByteArrayInputStream(content), content.length + MARGIN);
    }

    private static Reader decode(final InputStream in, final int sampleBytes) throws IOException {
        final Reader decoded = new SmartEncodingInputStream(in, sampleBytes, WINDOWS_1252, true).getReader();
        return new BufferedReader(new CharacterFilterReader(decoded, MARK));
    }
}
