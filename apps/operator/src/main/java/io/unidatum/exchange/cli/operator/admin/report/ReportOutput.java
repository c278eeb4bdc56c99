package io.unidatum.exchange.cli.operator.admin.report;

import java.io.Closeable;
import java.io.IOException;

/** The destination of a report. If it is closed before {@link #complete}, it does not look like a whole report. */
interface ReportOutput extends Closeable {
    void write(String lines) throws IOException;

    /** Declares that every line has been written. */
    void complete() throws IOException;
}
