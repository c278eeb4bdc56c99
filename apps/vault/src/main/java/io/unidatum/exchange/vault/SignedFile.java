package io.unidatum.exchange.vault;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The durable record of signed payments, with one JSON line per version. Each line is flushed to disk before the
 * transaction leaves the vault, so a restart cannot lead to a second payment. Not thread safe.
 */
final class SignedFile implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Path file;
    private final TreeMap<Long, Payment> payments = new TreeMap<>();
    private final Map<Payment.Withdrawal, Long> byWithdrawal = new HashMap<>();
    private final Map<String, TreeMap<Long, Long>> byNonce = new HashMap<>();
    private final Map<String, Set<Long>> byCoin = new HashMap<>();
    private Header header;
    private FileChannel channel;

    /**
     * The file's first line.
     *
     * @param beganMs withdrawals requested before this time may have payments that are not in the file.
     * @param unsigned earlier withdrawals that are known to have no payment.
     */
    private record Header(long beganMs, Set<Payment.Withdrawal> unsigned) {}

    private SignedFile(final Path file) {
        this.file = file;
    }

    /** Opens or creates the file. A last line truncated by a crash is discarded: its payment never left the vault. */
    static SignedFile open(final Path file, final long nowMs) throws IOException {
        final SignedFile signed = new SignedFile(file.toAbsolutePath());
        if (!Files.exists(file)) {
            Files.createDirectories(signed.file.getParent());
            signed.rewrite(new Header(nowMs, Set.of()), List.of());
            return signed;
        }
        final byte[] content = Files.readAllBytes(file);
        int begin = 0;
        try {
            for (int end = 0; end < content.length; end++) {
                if (content[end] == '\n') {
                    if (begin == 0) {
                        signed.header = MAPPER.readValue(content, 0, end, Header.class);
                    } else {
                        signed.put(MAPPER.readValue(content, begin, end - begin, Payment.class));
                    }
                    begin = end + 1;
                }
            }
            if (signed.header == null) {
                throw new IOException("it has no first line");
            }
        } catch (final IOException ex) {
            // Do not advise restoring a backup: it would lack the latest payments, which would then be made twice.
            throw new IOException(
                    file + " is damaged: move it away, and end by hand the withdrawals that are open", ex);
        }
        signed.channel = FileChannel.open(file, StandardOpenOption.WRITE);
        signed.channel.truncate(begin).position(begin);
        return signed;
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
            write(channel, payment);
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
        channel.close();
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

    private static void write(final FileChannel to, final Object line) throws IOException {
        DurableFiles.write(to, MAPPER.writeValueAsString(line) + "\n");
    }

    private void rewrite(final Header first, final List<Payment> kept) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        final FileChannel to = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try {
            write(to, first);
            for (final Payment payment : kept) {
                write(to, payment);
            }
            to.force(true);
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
