package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.runtime.SpreadsheetText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.csv.CSVFormat;

/** Builds CSV for spreadsheets, escaping text that would be interpreted as a formula. Not thread safe. */
public final class CsvText {
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS");

    private final StringBuilder text = new StringBuilder();
    private final List<Object> cells = new ArrayList<>();
    private final ZoneId zone;

    /** Creates an empty text, whose local times are in the given zone. */
    public CsvText(final ZoneId zone) {
        this.zone = zone;
    }

    /** Appends an untrusted text cell. Null gives an empty cell. */
    public CsvText text(final String value) {
        return print(SpreadsheetText.neverFormula(value));
    }

    /** Works like {@link #text}, for a name that must not become a number or a date either. */
    public CsvText name(final String value) {
        return print(SpreadsheetText.name(value));
    }

    /** Appends an amount in units of 10<sup>-8</sup> as a decimal number. */
    public CsvText amount(final long units) {
        return print(Amounts.text(units));
    }

    /** Appends a sum in units of 10<sup>-8</sup>, which may exceed 64 bits, as a decimal number. */
    public CsvText amount(final BigInteger units) {
        return print(Amounts.text(units));
    }

    /** Appends an unsigned id. */
    public CsvText id(final long id) {
        return print(Long.toUnsignedString(id));
    }

    /** Appends two cells with the local time and UTC. Both are empty for 0. */
    public CsvText time(final long epochNs) {
        if (epochNs == 0) {
            return print(null).print(null);
        }
        final Instant instant = Instant.ofEpochSecond(0, epochNs);
        return print(LOCAL_TIME.format(instant.atZone(zone))).print(Times.text(epochNs));
    }

    /** Appends a whole line of column names. */
    public CsvText header(final String... names) {
        for (final String name : names) {
            print(name);
        }
        return end();
    }

    /** Ends the line. */
    public CsvText end() {
        try {
            CSVFormat.RFC4180.printRecord(text, cells.toArray());
            cells.clear();
            return this;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns and clears the completed lines. */
    public String take() {
        final String lines = text.toString();
        text.setLength(0);
        return lines;
    }

    private CsvText print(final Object value) {
        cells.add(value);
        return this;
    }
}
