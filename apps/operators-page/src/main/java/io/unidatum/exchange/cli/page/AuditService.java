package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.gateway.protocol.rest.CsvText;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Searches the whole audit log, and serves it as CSV. One request reads a bounded part of the file, and tells the page
 * where to continue. Thread safe.
 */
final class AuditService {
    static final int PAGE_ENTRIES = 100;

    private static final int FILE_PART_ENTRIES = 5_000;
    private static final long MAX_READ_BYTES = 16 * 1024 * 1024;

    private final AuditLog audit;

    AuditService(final AuditLog audit) {
        this.audit = audit;
    }

    /** Entries, newest first. {@code next} is the position of older ones, or 0 if there are none. */
    record Page(List<AuditLog.Entry> entries, long next) {}

    /** A part of a CSV file. Only the first part has the header. */
    record FilePart(String text, long next) {}

    Page page(final Call call) {
        return read(call, (int) Math.min(PAGE_ENTRIES, call.number("limit", PAGE_ENTRIES)));
    }

    FilePart file(final Call call) {
        final CsvText csv = new CsvText(zone(call));
        audit.noteAccess(call.person().name(), "downloaded the audit log");
        if (call.text("before") == null) {
            csv.header(
                    "id",
                    "time",
                    "time_utc",
                    "person",
                    "approved_by",
                    "action",
                    "reason",
                    "state",
                    "result",
                    "asset",
                    "amount");
        }
        final Page page = read(call, FILE_PART_ENTRIES);
        page.entries().forEach(entry -> append(csv, entry));
        return new FilePart(csv.take(), page.next());
    }

    private Page read(final Call call, final int limit) {
        final AuditFilter filter = filter(call);
        final List<AuditLog.Entry> entries = new ArrayList<>();
        try (AuditReader reader = audit.reader(call.number("before", AuditReader.END))) {
            final long stop = Math.max(0, reader.position() - MAX_READ_BYTES);
            while (reader.position() > stop && entries.size() < limit) {
                final AuditLog.Entry entry = reader.previous();
                final AuditLog.Entry selected = entry == null ? null : filter.select(entry);
                if (selected != null) {
                    entries.add(selected);
                }
            }
            return new Page(entries, reader.position());
        } catch (final IOException ex) {
            throw new UserError("the audit log cannot be read: " + ex.getMessage());
        }
    }

    private static AuditFilter filter(final Call call) {
        final LocalDate from = call.day("from", null);
        final LocalDate through = call.day("through", null);
        if (from != null && through != null && from.isAfter(through)) {
            throw new UserError("the first day is after the last day");
        }
        return AuditFilter.of(
                call.text("find", ""),
                from == null ? Long.MIN_VALUE : startOf(from, zone(call)),
                through == null ? Long.MAX_VALUE : startOf(through.plusDays(1), zone(call)),
                call.person().seesCustomers());
    }

    private static long startOf(final LocalDate day, final ZoneId zone) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    private static void append(final CsvText csv, final AuditLog.Entry entry) {
        csv.id(entry.id())
                .time(TimeUnit.MILLISECONDS.toNanos(entry.time()))
                .text(entry.person())
                .text(entry.second())
                .text(entry.did())
                .text(entry.reason())
                .text(entry.done() ? "done" : entry.result() == null ? "no outcome" : "not done")
                .text(entry.result())
                .text(entry.asset());
        if (entry.asset() == null) {
            csv.text(null);
        } else {
            csv.amount(entry.amount());
        }
        csv.end();
    }

    private static ZoneId zone(final Call call) {
        final String name = call.text("zone", "UTC");
        try {
            return ZoneId.of(name);
        } catch (final DateTimeException ex) {
            throw new UserError("'" + name + "' is not a time zone");
        }
    }
}
