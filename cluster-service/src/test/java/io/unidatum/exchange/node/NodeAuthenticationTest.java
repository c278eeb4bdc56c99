package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.security.AuthenticationException;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the authentication and authorisation of cluster sessions. */
class NodeAuthenticationTest {
    private static ExchangeTestCluster cluster;

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void shouldConnectWithAKeyThatSignsTheChallenge() {
        try (TestSession session = cluster.connect(Ed25519Key.generate())) {
            assertThat(session.leaderMemberId()).isZero();
        }
    }

    @Test
    void shouldRefuseABadSignature() {
        try (TestSession session = cluster.session(Ed25519Key.generate(), signature -> {
            signature[10] ^= 1;
            return signature;
        })) {
            assertThatThrownBy(session::connect).isInstanceOf(AuthenticationException.class);
        }
    }

    @Test
    void shouldRefuseASignatureOfAnotherLength() {
        try (TestSession session = cluster.session(Ed25519Key.generate(), signature -> new byte[3])) {
            assertThatThrownBy(session::connect).isInstanceOf(AuthenticationException.class);
        }
    }

    /** Aeron trusts the session id in a message, regardless of the sender. */
    @Test
    void shouldNotLetAGatewaySpeakForAnOperatorOrAnAdapter() {
        try (TestSession operator = cluster.connect(cluster.operatorKey());
                TestSession adapter = cluster.connect(cluster.adapterKey());
                TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            final TestCommands.Command deposit = TestCommands.deposit(FIRST_ACCOUNT, USD, 1);
            gateway.offerInSessionOf(adapter, deposit);
            assertThat(adapter.awaitOutcome().reason()).isEqualTo(RejectReason.NOT_PROVEN);
            gateway.offerInSessionOf(adapter, deposit.provenBy(cluster.gatewayKey()));
            assertThat(adapter.awaitOutcome().reason()).isEqualTo(RejectReason.NOT_PROVEN);

            final TestCommands.Command promotion =
                    TestCommands.setPrincipal(cluster.gatewayKey().publicKey(), Role.OPERATOR, true);
            gateway.offerInSessionOf(operator, promotion.provenBy(cluster.gatewayKey()));
            assertThat(operator.awaitOutcome().reason()).isEqualTo(RejectReason.NOT_PROVEN);

            accept(adapter, deposit);
            accept(operator, TestCommands.createAccount(FIRST_ACCOUNT + 1));
        }
    }
}
