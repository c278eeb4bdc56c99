package io.unidatum.exchange.node.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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

    /** The SHA-256 of a file in hex. */
    static String hash(final Path file) throws IOException {
        return read(file, null);
    }

    /** Copies a file, forces it to disk, and returns its SHA-256 in hex. */
    static String copy(final Path from, final Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (FileChannel target = FileChannel.open(
                to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.READ)) {
            final String hash = read(from, target);
            extend(target, Files.size(from));
            target.force(true);
            return hash;
        }
    }

    private static String read(final Path file, final FileChannel target) throws IOException {
        final MessageDigest digest = sha256();
        final ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
        long position = 0;
        try (FileChannel source = FileChannel.open(file, StandardOpenOption.READ)) {
            while (source.read(chunk.clear()) > 0) {
                chunk.flip();
                digest.update(chunk.array(), 0, chunk.limit());
                if (target != null && !isZero(chunk)) {
                    long at = position;
                    while (chunk.hasRemaining()) {
                        at += target.write(chunk, at);
                    }
                }
                position += chunk.limit();
            }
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

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
