package io.unidatum.exchange.node.membership;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The state that a member reports to a node that wants to copy its data. Immutable.
 *
 * @param takingPart whether the member is active in a term, with no election in progress.
 * @param leaderId the leader's member id; -1 if unknown.
 * @param term the leadership term id; -1 before the first term.
 * @param commitPosition the log's commit position in bytes.
 * @param ageMs the time since the fields above were sampled; 0 if the member's build does not report it.
 * @param diskUsedBytes the size of the member's data; 0 if not reported.
 * @param entries the valid terms and snapshots of its recording log, in order; empty if it has never been in a term.
 */
public record MemberState(
        int memberId,
        boolean takingPart,
        boolean leader,
        int leaderId,
        long term,
        long commitPosition,
        long ageMs,
        long diskUsedBytes,
        List<RecordingLog.Entry> entries) {
    private static final int FIELDS = 7;

    /** Builds the state from the node's {@code /health} fields and its recording log. */
    static MemberState of(final int memberId, final NodeHealth health, final List<RecordingLog.Entry> entries) {
        final List<RecordingLog.Entry> valid = new ArrayList<>();
        for (final RecordingLog.Entry entry : entries) {
            if (entry.isValid && entry.type != RecordingLog.ENTRY_TYPE_STANDBY_SNAPSHOT) {
                valid.add(entry);
            }
        }
        return new MemberState(
                memberId,
                health.status() == HealthStatus.UP,
                health.isLeader(),
                Objects.requireNonNullElse(health.consensus().leaderId(), -1),
                health.termOr(-1),
                health.consensus().commitPosition(),
                health.factsAgeMs(),
                optionalNumber(health.disk().diskUsedBytes()),
                List.copyOf(valid));
    }

    /** Whether the member has ever been in a term, and so may hold data. */
    boolean hasHistory() {
        return !entries.isEmpty();
    }

    /** The fields by name, for JSON. */
    Map<String, Object> toMap() {
        final List<List<Long>> rows = new ArrayList<>();
        for (final RecordingLog.Entry entry : entries) {
            rows.add(List.of(
                    entry.recordingId,
                    entry.leadershipTermId,
                    entry.termBaseLogPosition,
                    entry.logPosition,
                    entry.timestamp,
                    (long) entry.serviceId,
                    (long) entry.type));
        }
        final Map<String, Object> map = new LinkedHashMap<>();
        map.put("memberId", memberId);
        map.put("takingPart", takingPart);
        map.put("leader", leader);
        map.put("leaderId", leaderId);
        map.put("term", term);
        map.put("commitPosition", commitPosition);
        map.put("ageMs", ageMs);
        map.put("diskUsedBytes", diskUsedBytes);
        map.put("entries", rows);
        return map;
    }

    /**
     * Parses the JSON form produced by {@link #toMap()}.
     *
     * @throws IllegalArgumentException if the map is malformed.
     */
    static MemberState fromMap(final Map<?, ?> map) {
        final List<RecordingLog.Entry> entries = new ArrayList<>();
        if (!(map.get("entries") instanceof List<?> rows)) {
            throw new IllegalArgumentException("no entries in " + map.keySet());
        }
        for (final Object row : rows) {
            if (!(row instanceof List<?> fields) || fields.size() != FIELDS) {
                throw new IllegalArgumentException("invalid recording log entry: " + row);
            }
            entries.add(new RecordingLog.Entry(
                    number(fields.get(0)),
                    number(fields.get(1)),
                    number(fields.get(2)),
                    number(fields.get(3)),
                    number(fields.get(4)),
                    (int) number(fields.get(5)),
                    (int) number(fields.get(6)),
                    null,
                    true,
                    0,
                    entries.size()));
        }
        return new MemberState(
                (int) number(map.get("memberId")),
                Boolean.TRUE.equals(map.get("takingPart")),
                Boolean.TRUE.equals(map.get("leader")),
                (int) number(map.get("leaderId")),
                number(map.get("term")),
                number(map.get("commitPosition")),
                optionalNumber(map.get("ageMs")),
                optionalNumber(map.get("diskUsedBytes")),
                List.copyOf(entries));
    }

    private static long optionalNumber(final Object value) {
        return value == null ? 0 : number(value);
    }

    private static long number(final Object value) {
        if (value instanceof Number number) {
            return number.longValue();
        }
        throw new IllegalArgumentException("not a number: " + value);
    }
}
