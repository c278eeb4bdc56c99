package io.unidatum.exchange.drills.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;

/**
 * A small library that answers for the operating system in some processes, and the numbers by which it does: each
 * process has a file of its own, which it looks at all the time. Needs Linux and a C compiler.
 */
record Preload(Path folder, String name, String variable) {
    /**
     * Builds it.
     *
     * @param name of its source, without the ending.
     * @throws IllegalStateException if it cannot be built; the message says why.
     */
    static Preload build(final Path folder, final String name, final String variable) {
        final Preload built = new Preload(folder, name, variable);
        Commands.compile(name, built.library(), "-shared -fPIC -ldl");
        return built;
    }

    /** Why such a library cannot be built here; empty if it can. */
    static Optional<String> whyNot() {
        try {
            Commands.run("cc --version");
            return Optional.empty();
        } catch (final IllegalStateException ex) {
            return Optional.of(ex.getMessage());
        }
    }

    /** The environment variables with which a process loads the library and finds its numbers. */
    Map<String, String> settings(final String process) {
        return Map.of(
                "LD_PRELOAD", library().toString(), variable, numbers(process).toString());
    }

    /** Changes a process's numbers, whether it runs or not. */
    void write(final String process, final long... values) {
        final ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES).order(ByteOrder.nativeOrder());
        for (final long value : values) {
            bytes.putLong(value);
        }
        bytes.flip();
        try (FileChannel file =
                FileChannel.open(numbers(process), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(bytes, 0);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private Path library() {
        return folder.resolve(name + ".so");
    }

    private Path numbers(final String process) {
        return folder.resolve(name + "-" + process);
    }
}
