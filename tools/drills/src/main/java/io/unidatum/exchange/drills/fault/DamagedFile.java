package io.unidatum.exchange.drills.fault;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Kills a node and flips one bit in its Raft log, its journal or a snapshot before it restarts. */
public final class DamagedFile extends Kill {
    private static final Duration REPAIRED = Duration.ofSeconds(180);
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int COMPARED = 64;

    private final String role;
    private final Path archive;
    private final Path log;
    private final Random random;
    private Path file;
    private int offset;
    private ByteBuffer damaged;
    private int loggedBefore;

    /** Creates the fault; {@code folder} is the node's data folder. */
    public DamagedFile(
            final RunningExchange exchange, final String role, final String node, final Path folder, final long seed) {
        super(exchange, role, List.of(node));
        this.role = node + " (" + role + ")";
        archive = folder.resolve("archive");
        log = exchange.dataFolder().resolve("logs").resolve(node + ".log");
        random = new Random(seed);
    }

    @Override
    public String description() {
        return "a changed bit at " + role + (file == null ? "" : ", byte " + offset + " of " + file.getFileName());
    }

    @Override
    public void begin() {
        super.begin();
        try (Stream<Path> files = Files.list(archive)) {
            final List<Path> recorded = files.filter(name -> name.toString().endsWith(".rec"))
                    .sorted()
                    .collect(Collectors.toList());
            Collections.shuffle(recorded, random);
            for (int i = 0; file == null; i++) {
                flipBit(recorded.get(i));
            }
            damaged = read();
            loggedBefore = Files.readString(log).length();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Waits for the repair. Damage that start-up does not check is found seconds later and causes another restart. */
    @Override
    public void heal() {
        super.heal();
        Await.until("repaired: " + description(), REPAIRED, () -> {
            try {
                return !damaged.equals(read());
            } catch (final NoSuchFileException ex) {
                return true;
            }
        });
    }

    /**
     * Checks that the node logged the damage, unless the file was trimmed first or the frame was erased as a torn
     * write.
     */
    @Override
    public void checkHealed(final Verdict verdict) {
        Unchecked.run(() -> {
            final String all = Files.readString(log);
            final String output = all.substring(all.length() < loggedBefore ? 0 : loggedBefore);
            final String name = "the node names the file: " + description();
            if (output.contains("a file is damaged: file=" + file)) {
                verdict.check(name, List.of());
            } else if (!Files.exists(file) || output.contains("erased a torn write: file=" + file)) {
                verdict.note("gone before it was found: " + description());
            } else {
                verdict.check(name, List.of("its log does not"));
            }
        });
    }

    /** Flips a payload bit in a random frame of the segment, if it has any frames. */
    private void flipBit(final Path segment) throws IOException {
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
            final UnsafeBuffer frames = new UnsafeBuffer(bytes);
            int seen = 0;
            int at = 0;
            while (at < frames.capacity() && FrameDescriptor.frameLength(frames, at) > 0) {
                final int length = FrameDescriptor.frameLength(frames, at);
                if (length > HEADER && !FrameDescriptor.isPaddingFrame(frames, at) && random.nextInt(++seen) == 0) {
                    file = segment;
                    offset = at + HEADER + random.nextInt(length - HEADER);
                }
                at += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
            }
            if (file != null) {
                frames.putByte(offset, (byte) (frames.getByte(offset) ^ 1 << random.nextInt(Byte.SIZE)));
            }
            IoUtil.unmap(bytes);
        }
    }

    private ByteBuffer read() throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            final ByteBuffer bytes = ByteBuffer.allocate(COMPARED);
            channel.read(bytes, offset - HEADER);
            return bytes.flip();
        }
    }
}
