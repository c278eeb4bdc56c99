package io.unidatum.exchange.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the JSON of the shared health records, which operators and other builds read. */
class HealthJsonTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String NODE = """
            {"status":"DOWN","message":"idle","stuck":true,"error":"failed","memberId":1,"version":"1.0",
             "joining":"copying","role":"LEADER","leaderId":1,"election":false,"electionState":"CLOSED","elections":2,
             "lastElectionMs":3,"term":4,"commitPosition":5,"servicePosition":6,"lastSequence":7,"chainHash":"0a",
             "journalPosition":8,"recordedPosition":9,"journalLive":true,"clusterTime":1800000000000000001,
             "orders":10,"trades":11,"openOrders":12,
             "capacity":{"limits":{"orders":13},"usage":{"orders":12},"markets":14,"volumeTiers":true},
             "sessions":15,"egressDropped":16,"journalLagBytes":17,"journalBackPressured":18,"egressBackPressured":19,
             "clockSkewMs":20,"clock":"WRONG","snapshots":21,"snapshotPauseMs":0.5,"longestSnapshotPauseMs":1.0,
             "snapshotInProgress":true,"snapshotAgeSeconds":22,"snapshotPosition":23,"snapshotSequence":24,
             "snapshotHash":"0b","encodingVersion":9,"knownEncodingVersion":10,"snapshotAgeMs":25,"snapshotsKept":26,
             "floorSequence":27,"floorPosition":28,"journalHeldBytes":35,"journalStart":29,"logStart":30,
             "diskUsedBytes":31,"diskLimitBytes":32,"diskScarce":true,"snapshotRoom":false,"orderEntrySuspended":true,
             "damagedFile":"0.rec","damaged":true,"snapshotMismatches":2,"factsAgeMs":33,"restoredSequence":34}""";

    private static final String LEDGER = """
            {"status":"DEGRADED","message":"waits","role":"ACTIVE","token":1,"sequence":2,"receivedSequence":5,"lag":3,
             "lagMs":4,"knownEncodingVersion":11,
             "journal":"PAUSED","journalVerified":true,"historyLost":true,"journalMembers":[0,2],
             "journalLagBytes":6,"journalProblem":"slow","postgres":"DOWN","postgresProblem":"full","rowsWritten":7,
             "batchesWritten":8,"reloads":9,"acknowledgedSequence":10,"acknowledgeProblem":"no session"}""";

    private static final String SETTLEMENT = """
            {"status":"UP","message":"settling","state":"RUNNING","node":"decoin","height":1,"pendingTransfers":2,
             "stuckTransfers":3,"custodyDifference":4,"unplannedDifference":5,"shortage":6,"journalSequence":7,
             "developmentFunding":true,"custodyMode":"omnibus","windowMs":8,"batches":9,"accepted":10,"confirmed":11,
             "failed":12,"delayMs":13,
             "lastBatch":{"id":14,"journalSequence":15,"trades":16,"transfers":17,"amount":18,"merkleRoot":""}}""";

    @Test
    void shouldReadAndWriteEveryField() throws IOException {
        assertWrites(read(NODE, NodeHealth.class), NODE);
        assertWrites(read(LEDGER, LedgerHealth.class), LEDGER);
        assertWrites(read(SETTLEMENT, SettlementHealth.class), SETTLEMENT);
    }

    @Test
    void shouldNestSectionsAndOmitMissingGroups() throws IOException {
        final LedgerHealth health = new LedgerHealth(
                Diagnosis.UP,
                "ACTIVE",
                null,
                1L,
                1,
                0,
                0L,
                null,
                null,
                null,
                null,
                Map.of(SettlementHealth.SECTION, SettlementHealth.waiting("no node")));

        assertWrites(health, """
                {"status":"UP","role":"ACTIVE","sequence":1,"receivedSequence":1,"lag":0,"lagMs":0,"decoin":
                 {"status":"DOWN","message":"settlement waits, trading continues: no node","state":"WAITING"}}""");
    }

    @Test
    void shouldReadANodeOfAnOlderOrNewerBuild() throws IOException {
        final ObjectNode body = (ObjectNode) JSON.readTree(NODE);
        body.remove(List.of("capacity", "snapshotRoom", "snapshotInProgress", "snapshotHash", "damaged"));
        body.put("status", "DRAINING").putObject("future").put("term", "unrelated");

        final NodeHealth health = HealthJson.read(body, NodeHealth.class);

        assertThat(health.status()).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(health.termOr(-1)).isEqualTo(4);
        assertThat(health.trading().capacity()).isNull();
        assertThat(health.disk().lacksSnapshotRoom()).isFalse();
        assertThat(health.disk().damaged()).isFalse();
        assertThat(health.snapshot().snapshotInProgress()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{\"status\":\"UP\",\"term\":\"four\"}", "{\"error\":{}}"})
    void shouldNotMistakeAMalformedResponseForAHealthyOne(final String body) throws IOException {
        assertThatThrownBy(() -> read(body, NodeHealth.class)).isInstanceOf(IOException.class);

        final NodeHealth health = HealthJson.readOrEmpty(JSON.readTree(body), NodeHealth.class);
        assertThat(health.status()).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(health.lastSequenceOr(-1)).isEqualTo(-1);
        assertThat(health.logStartOr(-1)).isEqualTo(-1);
    }

    private static <T extends Record> T read(final String json, final Class<T> type) throws IOException {
        return HealthJson.read(JSON.readTree(json), type);
    }

    private static void assertWrites(final ComponentHealth health, final String json) throws IOException {
        assertThat(JSON.writeValueAsString(health.toMap()))
                .isEqualTo(JSON.readTree(json).toString());
    }
}
