package io.unidatum.exchange.cli.operator.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Slow
class StateSourceTest {
    private static final String HOST = "127.0.0.1";
    private static final long FIRST = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final StateQuery ONE_BY_ONE = StateQuery.of(Scope.ALL, FIRST).limitedTo(1);

    private static ExchangeTestCluster cluster;
    private static MemberEndpoints node;

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(2);
        cluster.takeSnapshot();
        node = cluster.members().get(0);
        try (TestSession session = cluster.connect(cluster.operatorKey())) {
            final long sequence = ExchangeTestCluster.accept(session, TestCommands.createAccount(FIRST + 2))
                    .lastSequence();
            ExchangeTestCluster.await("the health report", () -> lastSequence() >= sequence);
        }
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void shouldListAccountsInPagesForAnOperator() {
        assertThat(pages(source(cluster.members(), cluster.operatorKey())))
                .containsExactly(List.of(FIRST), List.of(FIRST + 1), List.of(FIRST + 2));
    }

    @Test
    void shouldServeReferenceDataButNoAccountsWithoutAnOperatorsKey() {
        for (final Optional<Ed25519Key> key :
                List.of(Optional.<Ed25519Key>empty(), Optional.of(cluster.gatewayKey()))) {
            final StateQueryClient client = new StateQueryClient(() -> key);
            final NodeRotation nodes = new NodeRotation(client, List.of(node), 0, Duration.ofMinutes(1));

            assertThat(nodes.query(StateQuery.REFERENCE_DATA)).isPresent();
            assertThat(nodes.query(StateQuery.account(FIRST))).isEmpty();
        }
    }

    @Test
    void shouldRefuseTheSignatureOfAnotherChallenge() {
        final Ed25519Key key = cluster.operatorKey();
        final String signature = HexFormat.of().formatHex(key.sign(StateQuery.signedMessage("expired")));
        final StringBuilder url = new StringBuilder("http://" + node.status() + StateQuery.PATH);
        url.append("?key=").append(key.publicKeyHex()).append("&signature=").append(signature);
        ONE_BY_ONE.toParameters().forEach((name, value) -> url.append("&" + name + "=" + value));

        assertThat(Health.get(url.toString()).code()).isEqualTo(401);
    }

    @Test
    void shouldNotReturnStateFromBeforeTheCallersLastChange() {
        final NodeRotation nodes =
                new NodeRotation(new StateQueryClient(Optional::empty), List.of(node), Long.MAX_VALUE, Duration.ZERO);

        assertThatThrownBy(() -> nodes.query(StateQuery.REFERENCE_DATA))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("cannot be read now");
    }

    @Test
    void shouldRebuildAccountsFromTheArchivesIfTheNodesDecline() {
        assertThat(pages(source(cluster.members(), null))).containsExactly(List.of(FIRST, FIRST + 1, FIRST + 2));
    }

    @Test
    void shouldSkipADeadNode() {
        final List<MemberEndpoints> members = List.of(new MemberEndpoints(1, HOST, FreePorts.basePort(1)), node);

        assertThat(pages(source(members, cluster.operatorKey()))).hasSize(3);
    }

    @Test
    void shouldNotRebuildTheStateForTheOperatorsPage() {
        final StateSource source = StateSource.forPage(cluster.members(), cluster.gatewayKey(), () -> 0);

        assertThatThrownBy(() -> pages(source)).isInstanceOf(UserError.class).hasMessageContaining("OPERATOR_KEY_FILE");
    }

    private static long lastSequence() {
        return (Long) cluster.node(0).health().toMap().get("lastSequence");
    }

    private static StateSource source(final List<MemberEndpoints> members, final Ed25519Key key) {
        return new StateSource(members, HOST, () -> Optional.ofNullable(key), () -> 0);
    }

    private static List<List<Long>> pages(final StateSource source) {
        final List<List<Long>> pages = new ArrayList<>();
        for (final StatePage page : source.pages(ONE_BY_ONE)) {
            pages.add(page.accounts().stream().map(AccountView::account).toList());
        }
        return pages;
    }
}
