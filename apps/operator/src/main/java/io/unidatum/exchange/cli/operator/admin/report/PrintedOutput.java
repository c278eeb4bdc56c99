package io.unidatum.exchange.cli.operator.admin.report;

import java.io.IOException;
import java.io.PrintWriter;

/** Writes to standard output. Printed lines cannot be taken back, so a last line marks an incomplete report. */
final class PrintedOutput implements ReportOutput {
    static final String INCOMPLETE = "INCOMPLETE: the report failed here";

    /** A check flushes the output, which is too slow for every line. */
    private static final int CHARS_PER_CHECK = 64 * 1024;

    private final PrintWriter out;
    private long uncheckedChars;
    private boolean isIncomplete;

    PrintedOutput(final PrintWriter out) {
        this.out = out;
    }

    @Override
    public void write(final String lines) throws IOException {
        isIncomplete = true;
        out.write(lines);
        uncheckedChars += lines.length();
        if (uncheckedChars >= CHARS_PER_CHECK) {
            check();
        }
    }

    @Override
    public void complete() throws IOException {
        check();
        isIncomplete = false;
    }

    @Override
    public void close() {
        if (isIncomplete) {
            out.write(INCOMPLETE + "\r\n");
            out.flush();
        }
    }

    /** The writer and the stream below it each keep their errors to themselves. */
    private void check() throws IOException {
        uncheckedChars = 0;
        if (out.checkError() || System.out.checkError()) {
            throw new IOException("standard output is closed, or its disk is full");
        }
    }
}
