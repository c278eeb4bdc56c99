package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only log of operator actions, stored as JSON lines. Each action is synced to disk before it is executed,
 * and its result is appended as a second line with the same id. Thread safe.
 */
final class AuditLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MAX_CACHED_ENTRIES = 1_000;
    private static final Duration ACCESS_LOG_INTERVAL = Duration.ofHours(1);

    /** Prefix of search entries. The search text that follows may be all or part of an e-mail address. */
    static final String SEARCH = "looked for customers: ";

    /** The person of an entry for what this process does by itself. No operator's name has a space. */
    static final String PAGE = "the page";

    /** The person of an entry for what somebody does in a shell on this host. */
    static final String COMMAND_LINE = "command line";

    private final Map<Long, Entry> newest = new LinkedHashMap<>();
    private final InstantSource clock;
    private final Path file;
    private final FileChannel channel;
    private long lastId;

    /** Whether a crash or a full disk may have left half a line, which would swallow the next entry. */
    private boolean mayEndWithinLine = true;

    AuditLog(final Path file, final InstantSource clock) {
        this.file = file;
        this.clock = clock;
        try {
            Files.createDirectories(file.getParent());
            channel = FileChannel.open(
                    file,
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            read();
        } catch (final IOException ex) {
            throw new UserError("the audit log " + file + " cannot be opened: " + ex.getMessage());
        }
    }

    /**
     * An executed or attempted action.
     *
     * @param time the start time in epoch milliseconds.
     * @param second the approver, or null if none was needed.
     * @param did the command line, or a description of the activity.
     * @param asset the asset that it moved, or null.
     * @param amount the amount that it moved, in units of 10<sup>-8</sup>.
     * @param result the outcome, or null while it is unknown.
     */
    record Entry(
            long id,
            long time,
            String person,
            String second,
            String did,
            String reason,
            String asset,
            long amount,
            String result,
            boolean done) {
        Entry ended(final String outcome, final boolean tookEffect) {
            return new Entry(id, time, person, second, did, reason, asset, amount, outcome, tookEffect);
        }

        /** Returns a redacted copy for operators who may not see customer identities. */
        Entry withoutCustomers() {
            return new Entry(id, time, person, second, hide(did), hide(reason), asset, amount, hide(result), done);
        }

        static String hide(final String text) {
            return text == null
                    ? null
                    : text.replaceAll("(" + SEARCH + "|" + ActionForm.PAYEE + ").*", "$1…")
                            .replaceAll("[^\\s'\"<(]+@[^\\s'\">)]+", "…@…");
        }
    }

    /** Records an action before it is executed, and returns the entry to pass to {@link #end}. */
    synchronized Entry begin(
            final String person,
            final String second,
            final String did,
            final String reason,
            final String asset,
            final long amount) {
        final Entry entry =
                new Entry(lastId + 1, clock.millis(), person, second, did, reason, asset, amount, null, false);
        write(entry);
        return entry;
    }

    /** Records the outcome. The action has already run, so a write failure is logged rather than thrown. */
    synchronized void end(final Entry entry, final String result, final boolean done) {
        tryWrite(entry.ended(result, done));
    }

    /** Records an activity that is not a command. Call it first, because it throws if the log cannot be written. */
    synchronized void note(final String person, final String did) {
        write(new Entry(lastId + 1, clock.millis(), person, null, did, "", null, 0, "", true));
    }

    /** Records what must happen even when the disk is full, such as a login or the end of a session. */
    synchronized void tryNote(final String person, final String did) {
        tryWrite(new Entry(lastId + 1, clock.millis(), person, null, did, "", null, 0, "", true));
    }

    /** Records an attempt that was refused. */
    synchronized void noteFailure(final String person, final String did, final String reason, final String problem) {
        tryWrite(new Entry(lastId + 1, clock.millis(), person, null, did, reason, null, 0, problem, false));
    }

    /** Records access to customer data. An open page polls, so identical accesses are recorded once per hour. */
    synchronized void noteAccess(final String person, final String did) {
        final long since = clock.millis() - ACCESS_LOG_INTERVAL.toMillis();
        if (newest.values().stream()
                .noneMatch(entry -> entry.time() > since && person.equals(entry.person()) && did.equals(entry.did()))) {
            note(person, did);
        }
    }

    /** The last entries, and all fund movements of the last day, newest first. */
    synchronized List<Entry> newest() {
        final List<Entry> entries = new ArrayList<>(newest.values());
        java.util.Collections.reverse(entries);
        return entries;
    }

    /** Opens the whole log for reading, from {@link AuditReader#END} or from an earlier reader's position. */
    AuditReader reader(final long position) throws IOException {
        return new AuditReader(file, position);
    }

    /** Reads only the end of the file, so that the start does not slow down as the log grows. */
    private void read() throws IOException {
        final Deque<Entry> kept = new ArrayDeque<>();
        try (AuditReader reader = reader(AuditReader.END)) {
            // One old entry does not end the search, because the clock may have been set back.
            int oldInARow = 0;
            for (Entry entry = reader.previous();
                    entry != null && oldInARow < MAX_CACHED_ENTRIES;
                    entry = reader.previous()) {
                oldInARow = isOld(entry) ? oldInARow + 1 : 0;
                if (kept.size() < MAX_CACHED_ENTRIES || !isEvictable(entry)) {
                    kept.addFirst(entry);
                }
            }
        }
        kept.forEach(this::keep);
    }

    private boolean endsWithinLine() throws IOException {
        try (ReverseLines lines = new ReverseLines(file, Long.MAX_VALUE)) {
            if (lines.offset() == 0) {
                return false;
            }
            final byte[] last = lines.previous();
            return last[last.length - 1] != '\n';
        }
    }

    private void tryWrite(final Entry entry) {
        try {
            write(entry);
        } catch (final UserError ex) {
            keep(entry);
            LOG.error("event=audit_not_written id={} person={} done={}", entry.id(), entry.person(), entry.done());
        }
    }

    private void write(final Entry entry) {
        try {
            final String separator = mayEndWithinLine && endsWithinLine() ? "\n" : "";
            DurableFiles.write(channel, separator + MAPPER.writeValueAsString(entry) + "\n");
            channel.force(false);
            mayEndWithinLine = false;
        } catch (final IOException ex) {
            mayEndWithinLine = true;
            throw new UserError("nothing was done, because the audit log cannot be written: " + ex.getMessage());
        }
        keep(entry);
    }

    private void keep(final Entry entry) {
        lastId = Math.max(lastId, entry.id());
        newest.put(entry.id(), entry);
        if (newest.size() > MAX_CACHED_ENTRIES) {
            newest.values().stream().filter(this::isEvictable).findFirst().ifPresent(old -> newest.remove(old.id()));
        }
    }

    /** Fund movements of the last day must stay, because the daily limit is computed from them. */
    private boolean isEvictable(final Entry entry) {
        return entry.asset() == null || isOld(entry);
    }

    private boolean isOld(final Entry entry) {
        return clock.millis() - entry.time() > FourEyesRule.LIMIT_WINDOW.toMillis();
    }

    @Override
    public void close() {
        org.agrona.CloseHelper.quietClose(channel);
    }
}
