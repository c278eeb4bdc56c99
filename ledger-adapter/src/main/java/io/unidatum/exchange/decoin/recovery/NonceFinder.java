package io.unidatum.exchange.decoin.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.decoin.node.Transfer;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Recovers transfers' nonces, which the node does not report. A transfer's id is the hash of its signed fields, so
 * candidate nonces are tried until the hash matches. The node may also report timestamps in an unspecified time zone,
 * whose offset is found by the same search and then reused. If no nonce matches, the exchange did not create the
 * transfer. Not thread safe.
 */
final class NonceFinder {
    /** The number of nonces tried in the first search. Nonces are sequential, but rejected transfers leave gaps. */
    private static final int NEAR = 1_000;

    private static final int FAR = 20_000;
    private static final long ZONE_STEP_S = 900;
    private static final int MIN_ZONE_STEP = -48;
    private static final int MAX_ZONE_STEP = 56;
    /** The maximum daylight saving shift, in 15-minute steps. */
    private static final int MAX_DST_STEPS = 4;

    private final Map<String, Long> next;
    private List<Long> zones = zones(0, MIN_ZONE_STEP, MAX_ZONE_STEP);
    private long zoneS;

    /** Creates a finder from the lowest possible next nonce of each sender address. Missing senders start at 0. */
    NonceFinder(final Map<String, Long> next) {
        this.next = new HashMap<>(next);
    }

    /** Advances a sender's next nonce past one that is known. */
    void know(final String sender, final long nonce) {
        next.merge(sender, Math.max(0, nonce + 1), Math::max);
    }

    /**
     * Reconstructs a transfer's signed fields.
     *
     * @param transfer the next transfer; each sender's must be passed in chain order.
     * @return the reconstruction; empty if the exchange cannot have signed the transfer.
     */
    Optional<Transfer> find(final ChainTransfer transfer) {
        final Optional<Transfer> near = search(transfer, NEAR, times(transfer.timestamp(), List.of(zoneS)));
        final Optional<Transfer> signed =
                near.isPresent() ? near : search(transfer, FAR, times(transfer.timestamp(), zones));
        signed.ifPresent(found -> {
            next.put(found.sender(), found.nonce() + 1);
            local(transfer.timestamp()).ifPresent(time -> {
                zoneS = time - found.timestamp();
                zones = zones(zoneS, -MAX_DST_STEPS, MAX_DST_STEPS);
            });
        });
        return signed;
    }

    private Optional<Transfer> search(final ChainTransfer transfer, final int count, final List<Long> times) {
        final long first = next.getOrDefault(transfer.sender(), 0L);
        for (long nonce = first; nonce < first + count; nonce++) {
            for (final long time : times) {
                final Transfer candidate = new Transfer(
                        transfer.sender(), transfer.recipient(), transfer.amount(), transfer.metadata(), nonce, time);
                if (candidate.id().equals(transfer.id())) {
                    return Optional.of(candidate);
                }
            }
        }
        return Optional.empty();
    }

    private static List<Long> zones(final long middleS, final int first, final int last) {
        return LongStream.rangeClosed(first, last)
                .map(step -> middleS + step * ZONE_STEP_S)
                .boxed()
                .toList();
    }

    private static List<Long> times(final JsonNode timestamp, final List<Long> zones) {
        return local(timestamp)
                .map(time -> zones.stream().map(zone -> time - zone).toList())
                .orElseGet(() -> List.of(
                        timestamp.isNumber()
                                ? timestamp.longValue()
                                : OffsetDateTime.parse(timestamp.asText()).toEpochSecond()));
    }

    /**
     * Converts a timestamp without a time zone to epoch seconds, treating it as UTC. Returns empty if the timestamp is
     * numeric or has a zone.
     */
    private static Optional<Long> local(final JsonNode timestamp) {
        if (timestamp.isNumber()) {
            return Optional.empty();
        }
        final TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                timestamp.asText(), OffsetDateTime::from, LocalDateTime::from);
        return time instanceof LocalDateTime local
                ? Optional.of(local.toEpochSecond(ZoneOffset.UTC))
                : Optional.empty();
    }
}
