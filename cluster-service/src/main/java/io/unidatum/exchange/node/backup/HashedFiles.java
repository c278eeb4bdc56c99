package io.unidatum.exchange.node.backup;

import io.unidatum.exchange.runtime.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Copies and hashes recording files. Chunks of zeros are not written, so sparse files stay sparse. */
final class HashedFiles {
    private static final int CHUNK = 64 * 1024;

    private HashedFiles() {}

    /** All files below a folder, as sorted paths relative to it. */
    static List<Path> list(final Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile)
                    .map(folder::relativize)
                    .sorted()
                    .toList();
        }
    }

    /** Reads and closes a stream, and returns its SHA-256 in hex. */
    static String hash(final InputStream source) throws IOException {
        try (source) {
            return read(source, null);
        }
    }

    /** Copies a stream to a new file, forces that to disk, closes both, and returns the SHA-256 in hex. */
    static String copy(final InputStream source, final Path to) throws IOException {
        try (source) {
            Files.createDirectories(to.getParent());
            try (FileChannel target = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                final String hash = read(source, target);
                target.force(true);
                return hash;
            }
        }
    }

    /** Creates a hard link, or a copy if the file system has none. */
    static void linkOrCopy(final Path from, final Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (final FileSystemException | UnsupportedOperationException ex) {
            copy(Files.newInputStream(from), to);
        }
    }

    private static String read(final InputStream source, final FileChannel target) throws IOException {
        final MessageDigest digest = Sha256.digest();
        final byte[] bytes = new byte[CHUNK];
        long position = 0;
        for (int length = source.readNBytes(bytes, 0, CHUNK); length > 0; length = source.readNBytes(bytes, 0, CHUNK)) {
            digest.update(bytes, 0, length);
            final ByteBuffer chunk = ByteBuffer.wrap(bytes, 0, length);
            if (target != null && !isZero(chunk)) {
                while (chunk.hasRemaining()) {
                    target.write(chunk, position + chunk.position());
                }
            }
            position += length;
        }
        if (target != null) {
            extend(target, position);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void extend(final FileChannel target, final long length) throws IOException {
        if (target.size() < length) {
            target.write(ByteBuffer.allocate(1), length - 1);
        }
    }

    private static boolean isZero(final ByteBuffer chunk) {
        for (int i = 0; i < chunk.limit(); i++) {
            if (chunk.get(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
