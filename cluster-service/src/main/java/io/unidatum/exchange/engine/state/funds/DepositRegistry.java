package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.base.Hashing;
import io.unidatum.exchange.engine.base.ProgressCounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ids of recent deposits, oldest first. Records are appended to chunks and never overwritten, so an {@link Image}
 * can share the chunks.
 */
public final class DepositRegistry {
    /** The index of the sequence in a record. The four words of the id precede it. */
    public static final int SEQUENCE = 4;

    private static final int WORDS = SEQUENCE + 1;
    private static final int CHUNK_RECORDS = 1024;

    /** The mask at which record numbers wrap around. The hash index stores them as ints. */
    private static final int NUMBER_MASK = (1 << 30) - 1;

    /** The maximum number of ids evicted per command, which bounds the work after the limit has been lowered. */
    private static final int MAX_FORGOTTEN_AT_ONCE = 64;

    /** The records at one moment. Later changes to the registry do not affect it. */
    public record Image(List<long[]> chunks, int first, int size) {
        /** Copies of the records, oldest first. */
        public Stream<long[]> inOrder() {
            return IntStream.range(first, first + size).mapToObj(this::copy);
        }

        /** Copies of the records, in the unsigned lexicographic order of their ids. */
        public Stream<long[]> byId() {
            return Arrays.stream(DepositIdSort.places(this, new ProgressCounter(() -> {})))
                    .mapToObj(this::copy);
        }

        long word(final int place, final int index) {
            return chunks.get(place / CHUNK_RECORDS)[start(place) + index];
        }

        private long[] copy(final int place) {
            return Arrays.copyOfRange(chunks.get(place / CHUNK_RECORDS), start(place), start(place) + WORDS);
        }
    }

    private final List<long[]> chunks = new ArrayList<>();
    private HashIndex index = new HashIndex();

    /** The record number of the start of the first chunk. */
    private int baseNumber;

    /** The index of the oldest record within the first chunk. */
    private int first;

    private long forgottenSequence;

    public int size() {
        return index.size();
    }

    /** The sequence of the newest deposit whose id has been forgotten; 0 if there is none. */
    public long forgottenSequence() {
        return forgottenSequence;
    }

    public void forgottenSequence(final long sequence) {
        forgottenSequence = sequence;
    }

    public boolean contains(final long w0, final long w1, final long w2, final long w3) {
        final int hash = Hashing.mix(w0, w1, w2, w3);
        for (int slot = index.first(hash); slot != HashIndex.NONE; slot = index.next(slot, hash)) {
            final int place = index.number(slot) - baseNumber & NUMBER_MASK;
            final long[] chunk = chunks.get(place / CHUNK_RECORDS);
            final int at = start(place);
            if (chunk[at] == w0 && chunk[at + 1] == w1 && chunk[at + 2] == w2 && chunk[at + 3] == w3) {
                return true;
            }
        }
        return false;
    }

    public void add(final long w0, final long w1, final long w2, final long w3, final long sequence) {
        final int place = first + size();
        if (place == chunks.size() * CHUNK_RECORDS) {
            chunks.add(new long[CHUNK_RECORDS * WORDS]);
        }
        final long[] chunk = chunks.get(place / CHUNK_RECORDS);
        final int at = start(place);
        chunk[at] = w0;
        chunk[at + 1] = w1;
        chunk[at + 2] = w2;
        chunk[at + 3] = w3;
        chunk[at + SEQUENCE] = sequence;
        index.add(Hashing.mix(w0, w1, w2, w3), baseNumber + place & NUMBER_MASK);
    }

    /** Evicts the oldest ids while their number exceeds the limit. Ids that the ledger has not stored yet are kept. */
    public void trim(final long limit, final long ledgerSequence) {
        for (int i = 0; i < MAX_FORGOTTEN_AT_ONCE && size() > limit; i++) {
            if (chunks.get(0)[start(first) + SEQUENCE] > ledgerSequence) {
                return;
            }
            forgetOldest();
        }
    }

    /**
     * Sorts the records by id and assigns the same sequence to all of them. Snapshots before encoding version 10 store
     * neither the order nor the sequences of the records, so these can differ between nodes until this is called.
     */
    public void resequence(final long sequence, final ProgressCounter progress) {
        final Image before = image();
        chunks.clear();
        index = new HashIndex();
        first = 0;
        for (final int place : DepositIdSort.places(before, progress)) {
            add(before.word(place, 0), before.word(place, 1), before.word(place, 2), before.word(place, 3), sequence);
            progress.step();
        }
    }

    public Image image() {
        return new Image(List.copyOf(chunks), first, size());
    }

    private void forgetOldest() {
        final long[] chunk = chunks.get(0);
        final int at = start(first);
        index.remove(Hashing.mix(chunk[at], chunk[at + 1], chunk[at + 2], chunk[at + 3]), baseNumber + first);
        forgottenSequence = chunk[at + SEQUENCE];
        if (++first == CHUNK_RECORDS) {
            chunks.remove(0);
            baseNumber = baseNumber + CHUNK_RECORDS & NUMBER_MASK;
            first = 0;
        }
    }

    private static int start(final int place) {
        return place % CHUNK_RECORDS * WORDS;
    }
}
