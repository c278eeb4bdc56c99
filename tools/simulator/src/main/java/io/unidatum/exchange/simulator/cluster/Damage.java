package io.unidatum.exchange.simulator.cluster;

import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The ways in which a file of a stopped node is damaged. */
enum Damage {
    FLIPPED_BIT,
    ZEROED_SECTOR,
    TRUNCATION,
    DELETION;

    static final int SECTOR = 512;

    private static final int MAX_USED_BYTES = 1024 * 1024;

    /**
     * Damages one randomly chosen file of a node. Half of the time, the choice is restricted to the files that
     * determine how the node votes.
     */
    static void atRandom(final SimulatedCluster cluster, final SimulatedNode node) {
        final Random random = cluster.random;
        final StoredLog log = cluster.logOf(node);
        try (Stream<Path> all = Files.walk(node.dataDir())) {
            final Stream<Path> decisive = Stream.of(
                    log.termTable(),
                    log.segmentOf(cluster.checker.executedPosition()),
                    node.clusterDir().resolve(NodeStateFile.FILENAME),
                    node.archiveDir().resolve("archive.catalog"));
            final List<Path> files = (random.nextBoolean() ? all : decisive)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
            if (!files.isEmpty()) {
                final Path file = files.get(random.nextInt(files.size()));
                final int used = usedLength(file);
                // Bias the damage towards recently written data and the low bytes of numbers, where it matters most.
                final int offset = used - 1 - random.nextInt(random.nextBoolean() ? used : 1 + used / 4);
                final Damage damage = random.nextInt(3) == 0 ? FLIPPED_BIT : values()[random.nextInt(values().length)];
                damage.inflict(
                        cluster,
                        node,
                        file,
                        random.nextBoolean() ? offset : offset & -Long.BYTES,
                        random.nextInt(Byte.SIZE));
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    void inflict(
            final SimulatedCluster cluster,
            final SimulatedNode node,
            final Path path,
            final long offset,
            final int bit) {
        cluster.onFault(this + " in " + node.dataDir().getParent().relativize(path) + " at " + offset + ", bit " + bit);
        cluster.count("damaged_files");
        cluster.damaged.add(node);
        node.machine.pageCache.flushAll();
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            switch (this) {
                case FLIPPED_BIT -> {
                    file.seek(offset);
                    final int value = file.read();
                    file.seek(offset);
                    file.write(value ^ 1 << bit);
                }
                case ZEROED_SECTOR -> {
                    file.seek(offset - offset % SECTOR);
                    file.write(new byte[(int) Math.min(SECTOR, file.length() - file.getFilePointer())]);
                }
                case TRUNCATION -> file.setLength(offset);
                case DELETION -> Files.delete(path);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns a file's length without trailing zeros, because most files are preallocated. */
    private static int usedLength(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(MAX_USED_BYTES);
            int length = bytes.length;
            while (length > 0 && bytes[length - 1] == 0) {
                length--;
            }
            return Math.max(1, length);
        }
    }
}
