package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Writes to a temporary file that only its owner may read, and renames that file once the report is complete. */
record FileOutput(Path file, Path partial, Writer writer) implements ReportOutput {
    /** Refuses an existing file, because that file would pass for the result of a failed run. */
    static FileOutput create(final Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UserError(file + " exists already: remove it, or choose another --output");
        }
        final Path folder = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw new UserError(folder + " is not a folder that you may write to: choose another --output");
        }
        final Path partial = Files.createTempFile(folder, file.getFileName() + ".", ".partial");
        // Ctrl-C ends the process without closing this output.
        partial.toFile().deleteOnExit();
        return new FileOutput(file, partial, Files.newBufferedWriter(partial));
    }

    @Override
    public void write(final String lines) throws IOException {
        writer.write(lines);
    }

    @Override
    public void complete() throws IOException {
        writer.close();
        DurableFiles.flush(partial);
        DurableFiles.move(partial, file);
    }

    @Override
    public void close() throws IOException {
        try (writer) {
            Files.deleteIfExists(partial);
        }
    }
}
