package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby's copy of the active vault's record. It may be the only record that survives, so it is replaced only by one
 * that continues it. Not thread safe.
 */
final class RecordCopy {
    private static final Logger LOGGER = LoggerFactory.getLogger(RecordCopy.class);

    /** No younger payment is compacted away, even if the clocks of the two hosts are a day apart. */
    private static final long MIN_COMPACTED_AGE_MS = Vault.KEEP_MS - TimeUnit.DAYS.toMillis(1);

    private final RecordFiles files;
    private final Path copy;
    private RecordIdentity identity;

    /** Thrown for a record that must not replace or extend the copy. */
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        private final String code;

        Refusal(final String code, final String message) {
            super(message);
            this.code = code;
        }

        String code() {
            return code;
        }
    }

    RecordCopy(final RecordFiles files) throws IOException {
        this.files = files;
        copy = files.copy();
        identity = read().map(RecordContents::identity).orElse(RecordIdentity.NONE);
    }

    /** Returns the time of the last update in epoch ms; 0 if there is no copy. */
    long updatedMs() {
        return copy.toFile().lastModified();
    }

    /** Returns the contents; empty if there is no copy, or it is damaged. */
    Optional<RecordContents> read() throws IOException {
        if (!Files.exists(copy)) {
            return Optional.empty();
        }
        final byte[] bytes = Files.readAllBytes(copy);
        try {
            return Optional.of(RecordContents.parse(bytes));
        } catch (final IOException ex) {
            LOGGER.error("event=copy_damaged file={}", copy);
            return Optional.empty();
        }
    }

    void append(final RecordIdentity sender, final long offset, final byte[] bytes) throws IOException, Refusal {
        if (offset != copy.toFile().length() || !sender.equals(identity)) {
            throw new Refusal("GAP", "the copy does not end where this part begins");
        }
        Files.write(copy, bytes, StandardOpenOption.APPEND);
        Files.setLastModifiedTime(copy, FileTime.from(Instant.now()));
        DurableFiles.flush(copy);
    }

    /** Replaces the copy with a whole record. The old copy is kept unless the record is proven to continue it. */
    void replace(final byte[] bytes) throws IOException, Refusal {
        final RecordContents record;
        try {
            record = RecordContents.parse(bytes);
        } catch (final IOException ex) {
            throw new Refusal("DAMAGED", "the record is damaged");
        }
        final Optional<RecordContents> old = read();
        if (old.isPresent() ? !isProvenToContinue(record, old.get()) : Files.exists(copy)) {
            LOGGER.warn("event=copy_replaced_without_proof kept={}", RecordFiles.keep(copy));
        }
        DurableFiles.replace(copy, bytes);
        identity = record.identity();
        retireOwnFile();
    }

    /**
     * Makes the copy the vault's file, in a new epoch. Each step can be repeated, and the marker decides the role after
     * a crash.
     */
    void promote(final RecordContents contents) throws IOException {
        retireOwnFile();
        DurableFiles.replace(
                files.file(),
                RecordContents.format(
                        contents.header(),
                        contents.identity().next(),
                        contents.payments().values()));
        DurableFiles.replace(files.promoted(), new byte[0]);
        Files.delete(copy);
        DurableFiles.flush(copy.getParent());
    }

    /**
     * Compares a record with the copy. The payments are compared too, because a copy from an earlier version has no
     * identity, and a record that was restored from a backup has the right one.
     *
     * @throws Refusal if the record is known not to continue the copy.
     */
    private boolean isProvenToContinue(final RecordContents record, final RecordContents old) throws Refusal {
        final RecordIdentity sender = record.identity();
        if (old.identity().supersedes(sender)) {
            throw new Refusal(Standbys.TAKEN_OVER, "another vault has taken over");
        }
        final List<Payment> missing = old.payments().values().stream()
                .filter(payment -> !record.has(payment))
                .toList();
        if (sender.supersedes(old.identity())) {
            // A payment that the promoted standby lacks was never returned by the vault that signed it.
            return missing.isEmpty();
        }
        final boolean isSameRecord = sender.isSameRecord(old.identity());
        if (!isSameRecord && !old.identity().equals(RecordIdentity.NONE)) {
            throw notContinued("it is another record");
        }
        final Set<List<Object>> wallets =
                record.payments().values().stream().map(RecordCopy::wallet).collect(Collectors.toSet());
        final long compactedBeforeMs = System.currentTimeMillis() - MIN_COMPACTED_AGE_MS;
        for (final Payment payment : missing) {
            // Compaction keeps one payment of each wallet, however old.
            if (payment.signedMs() >= compactedBeforeMs || !wallets.contains(wallet(payment))) {
                throw notContinued("it lacks payment " + payment.number());
            }
        }
        return isSameRecord || missing.isEmpty() && record.header().equals(old.header());
    }

    /** A former vault's own file is outdated, and must not be used if this host is started as a vault by mistake. */
    private void retireOwnFile() throws IOException {
        if (Files.exists(files.file())) {
            LOGGER.warn("event=earlier_record_replaced kept={}", RecordFiles.keep(files.file()));
            Files.delete(files.file());
            DurableFiles.flush(copy.getParent());
        }
    }

    private Refusal notContinued(final String reason) {
        return new Refusal(
                "NOT_CONTINUED",
                "the vault's file does not continue the standby's " + copy + ", because " + reason
                        + ": see 'exchange manual networks#losing-the-vault'");
    }

    private static List<Object> wallet(final Payment payment) {
        return List.of(payment.network(), payment.wallet());
    }
}
