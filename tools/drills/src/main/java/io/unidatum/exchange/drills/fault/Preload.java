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
 * An LD_PRELOAD library that intercepts C library calls. Each process has a parameter file, and changes to it take
 * effect immediately. Requires Linux and a C compiler.
 */
record Preload(Path folder, String name, String variable) {
    /**
     * Compiles the library.
     *
     * @param name the source file's name without its extension.
     * @throws IllegalStateException if compilation fails.
     */
    static Preload build(final Path folder, final String name, final String variable) {
        final Preload built = new Preload(folder, name, variable);
        ExternalCommands.compile(name, built.library(), "-shared -fPIC -ldl");
        return built;
    }

    /** Returns the reason that the library cannot be built, or empty if it can. */
    static Optional<String> unavailableReason() {
        try {
            ExternalCommands.run("cc --version");
            return Optional.empty();
        } catch (final IllegalStateException ex) {
            return Optional.of(ex.getMessage());
        }
    }

    /** Returns the environment variables that load the library and locate a process's parameter file. */
    Map<String, String> settings(final String process) {
        return Map.of(
                "LD_PRELOAD", library().toString(), variable, numbers(process).toString());
    }

    /** Writes a process's parameters. The process need not be running. */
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
