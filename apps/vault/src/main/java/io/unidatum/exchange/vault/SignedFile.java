package io.unidatum.exchange.vault;

import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.ExclusiveFile;
import io.unidatum.exchange.vault.RecordContents.Header;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The durable record of signed payments, with one JSON line per version. Each line is flushed to disk before the
 * transaction leaves the vault, so a restart cannot lead to a second payment. Not thread safe.
 */
final class SignedFile implements AutoCloseable {
    private final RecordFiles files;
    private final ExclusiveFile lock;
    private final TreeMap<Long, Payment> payments = new TreeMap<>();
    private final Map<Payment.Withdrawal, Long> byWithdrawal = new HashMap<>();
    private final Map<String, TreeMap<Long, Long>> byNonce = new HashMap<>();
    private final Map<String, Set<Long>> byCoin = new HashMap<>();
    private RecordIdentity identity;
    private Header header;
    private FileChannel channel;

    private SignedFile(final RecordFiles files) throws IOException {
        this.files = files;
        lock = files.lock();
    }

    /**
     * Opens or creates the file. A last line truncated by a crash is discarded: its payment never left the vault.
     *
     * @throws IOException if the file is damaged, or another vault has it open.
     */
    static SignedFile open(final Path file, final long nowMs) throws IOException {
        final SignedFile signed = new SignedFile(RecordFiles.of(file));
        try {
            signed.load(nowMs);
        } catch (final IOException | RuntimeException ex) {
            signed.close();
            throw ex;
        }
        return signed;
    }

    RecordFiles files() {
        return files;
    }

    /** Returns the identity, which does not change while the file is open. */
    RecordIdentity identity() {
        return identity;
    }

    /** Whether the file covers a withdrawal, so that the absence of a payment proves that none was signed. */
    boolean knows(final Payment.Withdrawal withdrawal) {
        return TimeUnit.NANOSECONDS.toMillis(withdrawal.timeNs()) >= header.beganMs()
                || header.unsigned().contains(withdrawal);
    }

    Optional<Payment> find(final long number) {
        return Optional.ofNullable(payments.get(number));
    }

    Optional<Payment> find(final Payment.Withdrawal withdrawal) {
        return Optional.ofNullable(byWithdrawal.get(withdrawal)).map(payments::get);
    }

    Optional<Payment> find(final String network, final int wallet, final long nonce) {
        return Optional.ofNullable(nonces(network, wallet).get(nonce)).map(payments::get);
    }

    /** Returns a network's payments, starting at the given number. */
    Stream<Payment> from(final String network, final long number) {
        return payments.tailMap(number).values().stream()
                .filter(payment -> payment.network().equals(network));
    }

    /** Whether a payment spends one of the first outputs of a transaction. */
    boolean spendsOutputOf(final String transaction, final int outputs) {
        return IntStream.range(0, outputs).anyMatch(output -> byCoin.containsKey(transaction + ":" + output));
    }

    /** Returns the payments that have a version which spends the coin. */
    List<Payment> spending(final String coin) {
        return byCoin.getOrDefault(coin, Set.of()).stream().map(payments::get).toList();
    }

    long nextNonce(final String network, final int wallet) {
        final TreeMap<Long, Long> nonces = nonces(network, wallet);
        return nonces.isEmpty() ? 0 : nonces.lastKey() + 1;
    }

    long nextNumber(final long nowMs) {
        return payments.isEmpty() ? nowMs : Math.max(nowMs, payments.lastKey() + 1);
    }

    int size() {
        return payments.size();
    }

    /** Appends and flushes a payment. It may leave the vault only after this method returns. */
    Payment add(final Payment payment) throws IOException {
        final long before = channel.position();
        try {
            DurableFiles.write(channel, RecordContents.line(payment));
            channel.force(false);
        } catch (final IOException ex) {
            channel.truncate(before).position(before);
            throw ex;
        }
        put(payment);
        return payment;
    }

    /**
     * Compacts the file by removing finished payments, except the one with each wallet's last nonce.
     *
     * @param unsigned the open withdrawals without a payment, which the compacted file must still cover.
     */
    void compact(final Predicate<Payment> isOver, final Set<Payment.Withdrawal> unsigned) throws IOException {
        final List<Payment> kept = new ArrayList<>();
        long beganMs = header.beganMs();
        for (final Payment payment : payments.values()) {
            final long last =
                    nonces(payment.network(), payment.wallet()).lastEntry().getValue();
            if (payment.number() == last || !isOver.test(payment)) {
                kept.add(payment);
                continue;
            }
            for (final Payment.Withdrawal withdrawal : payment.withdrawals()) {
                beganMs = Math.max(beganMs, TimeUnit.NANOSECONDS.toMillis(withdrawal.timeNs()) + 1);
            }
        }
        if (kept.size() < payments.size()) {
            rewrite(new Header(beganMs, unsigned), kept);
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (channel != null) {
                channel.close();
            }
        }
    }

    private TreeMap<Long, Long> nonces(final String network, final int wallet) {
        return byNonce.computeIfAbsent(network + " " + wallet, key -> new TreeMap<>());
    }

    private void put(final Payment payment) {
        payments.put(payment.number(), payment);
        payment.withdrawals().forEach(withdrawal -> byWithdrawal.put(withdrawal, payment.number()));
        for (final Payment.Spent coin : payment.coins()) {
            byCoin.computeIfAbsent(coin.id(), id -> new TreeSet<>()).add(payment.number());
        }
        nonces(payment.network(), payment.wallet()).put(payment.nonce(), payment.number());
    }

    private void load(final long nowMs) throws IOException {
        final Path file = files.file();
        identity = RecordIdentity.random();
        if (!Files.exists(file)) {
            rewrite(new Header(nowMs, Set.of()), List.of());
            return;
        }
        final byte[] bytes = Files.readAllBytes(file);
        final RecordContents contents;
        try {
            contents = RecordContents.parse(bytes);
        } catch (final IOException ex) {
            // Do not advise restoring a backup: it would lack the latest payments, which would then be made twice.
            throw new IOException(file + " is damaged: see 'exchange manual networks#losing-the-vault'", ex);
        }
        if (contents.identity().equals(RecordIdentity.NONE)) {
            rewrite(contents.header(), contents.payments().values());
            return;
        }
        identity = contents.identity();
        header = contents.header();
        contents.payments().values().forEach(this::put);
        channel = FileChannel.open(file, StandardOpenOption.WRITE);
        channel.truncate(contents.length()).position(contents.length());
    }

    private void rewrite(final Header first, final Collection<Payment> kept) throws IOException {
        final Path file = files.file();
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, RecordContents.format(first, identity, kept));
        final FileChannel to = FileChannel.open(next, StandardOpenOption.WRITE);
        try {
            to.position(to.size()).force(true);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (final IOException ex) {
            to.close();
            throw ex;
        }
        CloseHelper.quietClose(channel);
        channel = to;
        header = first;
        payments.clear();
        byWithdrawal.clear();
        byNonce.clear();
        byCoin.clear();
        kept.forEach(this::put);
        // Flush the directory, or a power failure could restore the old file and lose subsequent appends.
        DurableFiles.flush(file.getParent());
    }
}
