package io.unidatum.exchange.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.node.LoggedErrors;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SnapshotComparisonTest {
    private static final long A = 0xaL;
    private static final long B = 0xbL;
    private static final long C = -1L;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private final SnapshotComparison comparison = new SnapshotComparison(2, this::query);
    private List<NodeHealth> responses = List.of();
    private int queries;

    @Test
    void shouldCountTheMembersThatDifferAndLogEachOnce() {
        assertThat(round(96, A, peer(1, 96, B), peer(2, 96, B))).isEqualTo(2);
        assertThat(round(96, A, peer(1, 96, B), peer(2, 96, B))).isEqualTo(2);

        assertThat(errors.expected())
                .hasSize(2)
                .first()
                .asString()
                .contains("logPosition=96 hash=000000000000000a member=1 memberHash=000000000000000b");
    }

    @Test
    void shouldCompareOnlySnapshotsOfTheSamePosition() {
        assertThat(round(96, A, peer(1, 32, B), peer(2, 192, C))).isZero();
    }

    @Test
    void shouldIgnoreAMemberThatPublishesNoHash() {
        assertThat(round(96, A, health(member(1)), peer(2, 96, A))).isZero();
    }

    @Test
    void shouldCompareWithAMemberThatIsSomeSnapshotsBehind() {
        round(96, A);
        round(192, B);

        assertThat(round(288, C, peer(1, 96, B), peer(2, 192, B))).isOne();
        assertThat(errors.expected()).singleElement().asString().contains("member=1");
    }

    @Test
    void shouldKeepAMismatchUntilTheMemberAgrees() {
        round(96, A, peer(1, 96, B));

        assertThat(round(192, C)).as("it is down").isOne();
        assertThat(round(192, C, health(member(1)))).as("it is starting").isOne();
        assertThat(round(192, C, peer(1, 288, A))).as("it is ahead").isOne();
        assertThat(round(192, C, peer(1, 96, A))).as("it has copied a snapshot").isZero();
        assertThat(errors.expected()).hasSize(1);
    }

    @Test
    void shouldQueryOnlyWhileTheNewestSnapshotIsUnconfirmed() {
        round(0, 0);
        assertThat(queries).isZero();

        round(96, C, peer(1, 96, C));
        round(96, C, peer(2, 96, C));
        round(96, C);
        assertThat(queries).isEqualTo(2);

        round(192, A);
        assertThat(queries).isEqualTo(3);
    }

    @Test
    void shouldForgetTheOldestHash() {
        final int last = SnapshotComparison.REMEMBERED_SNAPSHOTS + 1;
        for (int position = 1; position < last; position++) {
            round(position, A);
        }

        assertThat(round(last, A, peer(1, 1, B), peer(2, 2, B))).isOne();
        assertThat(errors.expected()).singleElement().asString().contains("member=2");
    }

    private int round(final long position, final long hash, final NodeHealth... peers) {
        responses = List.of(peers);
        comparison.update(position, hash);
        return comparison.mismatches();
    }

    private List<NodeHealth> query() {
        queries++;
        return responses;
    }

    private static NodeHealth peer(final int memberId, final long position, final long hash) {
        return health(
                member(memberId).put("snapshotPosition", position).put("snapshotHash", String.format("%016x", hash)));
    }

    private static ObjectNode member(final int memberId) {
        return JsonNodeFactory.instance.objectNode().put("memberId", memberId);
    }

    private static NodeHealth health(final ObjectNode body) {
        return HealthJson.readOrEmpty(body, NodeHealth.class);
    }
}
