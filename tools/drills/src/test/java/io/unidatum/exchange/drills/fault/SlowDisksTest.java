package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Tool.CC)
@Slow
class SlowDisksTest {
    private static final String NODE = "node-1";
    private static final int BYTES = 1_000;

    @TempDir
    private Path folder;

    @Test
    void shouldSlowWritesDownToAPositionOnly() throws IOException, InterruptedException {
        final SlowDisks disks = SlowDisks.create(folder);

        disks.set(NODE, new SlowDisks.Delays(Duration.ofMillis(200), Duration.ofNanos(200_000), Duration.ZERO));

        assertThat(writingMs(disks, "position")).isGreaterThanOrEqualTo(400);

        // Appends must not be delayed. If this one were, the test would time out.
        disks.set(NODE, new SlowDisks.Delays(Duration.ofHours(1), Duration.ZERO, Duration.ofHours(1)));
        assertThat(writingMs(disks, "end")).isLessThan(Duration.ofHours(1).toMillis());
    }

    @Test
    void shouldSlowFlushesDown() throws IOException, InterruptedException {
        final SlowDisks disks = SlowDisks.create(folder);
        disks.set(NODE, new SlowDisks.Delays(Duration.ZERO, Duration.ZERO, Duration.ofMillis(200)));

        // The writer flushes three times, so a call that is not intercepted lowers the sum.
        assertThat(writingMs(disks, "flush")).isGreaterThanOrEqualTo(600);
    }

    private long writingMs(final SlowDisks disks, final String where) throws IOException, InterruptedException {
        final ProcessBuilder writer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-classpath",
                        System.getProperty("java.class.path"),
                        Writer.class.getName(),
                        folder.resolve("file").toString(),
                        where)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        writer.environment().putAll(disks.settings(NODE));
        final Process process = writer.start();
        if (!process.waitFor(1, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new AssertionError("the write to the " + where + " did not finish");
        }
        final String response = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).isZero();
        return Long.parseLong(response);
    }

    /**
     * Performs a positional write, as the archive does, an append, as a logger does, or each kind of flush, and prints
     * the elapsed milliseconds.
     */
    static final class Writer {
        private Writer() {}

        public static void main(final String[] arguments) throws IOException {
            final ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);
            try (FileChannel file = FileChannel.open(
                    Path.of(arguments[0]),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE)) {
                final long startNs = System.nanoTime();
                if (arguments[1].equals("position")) {
                    file.write(bytes, 0);
                } else if (arguments[1].equals("flush")) {
                    file.force(false);
                    file.force(true);
                    file.map(FileChannel.MapMode.READ_WRITE, 0, BYTES).force();
                } else {
                    file.write(bytes);
                }
                System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            }
        }
    }
}
