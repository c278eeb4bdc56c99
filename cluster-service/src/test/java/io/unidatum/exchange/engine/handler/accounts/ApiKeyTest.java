package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.accounts.ApiKeys.ApiKey;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.KeyOwner;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who owns an API key, and that its revocation is final. */
class ApiKeyTest {
    private static final long PERSON = ReservedAccounts.FIRST_PERSON;
    private static final PrincipalKey ACCOUNTS = new PrincipalKey(5, 5, 5, 5);
    private static final PrincipalKey OPERATOR = EngineFixture.OPERATOR;

    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void openAnAccount() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS - 1)));
        accept(exchange.operate(c -> c.setPrincipal(ACCOUNTS, Role.ACCOUNTS, true)));
        accept(exchange.send(ACCOUNTS, PERSON, c -> c.createAccount(0)));
    }

    @Test
    void shouldRecordWhoHasCreatedAKey() {
        accept(set(ACCOUNTS, 1, 1, true));
        accept(set(ACCOUNTS, 2, 1, false));
        upgrade();
        accept(set(OPERATOR, 1, 2, true));
        accept(set(ACCOUNTS, 2, 2, true));
        accept(set(ACCOUNTS, 3, 1, true));
        accept(set(OPERATOR, 3, 2, true));
        accept(set(OPERATOR, 4, 1, true));
        accept(set(ACCOUNTS, 4, 1, false));

        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        EngineFixture.restore(restored, exchange.snapshot());

        assertThat(restored.state().apiKeys.sorted())
                .extracting(ApiKey::owner)
                .containsExactly(null, KeyOwner.CUSTOMER, KeyOwner.CUSTOMER, KeyOwner.OPERATOR);
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldNeverAcceptAnEarlierSecretAgain() {
        upgrade();
        accept(set(OPERATOR, 1, 5, true));
        refused(set(OPERATOR, 1, 4, true));
        accept(set(ACCOUNTS, 1, 1, false));

        refused(set(OPERATOR, 1, 5, true));
        refused(set(OPERATOR, 1, 6, true));
        refused(set(ACCOUNTS, 1, 2, true));
        refused(set(ACCOUNTS, 1, 5, true));
        accept(set(ACCOUNTS, 1, 6, true));
    }

    @Test
    void shouldReplayAnEarlierReleasesEnablingOfARevokedKey() {
        accept(set(OPERATOR, 1, 5, false));
        accept(set(OPERATOR, 1, 4, true));

        assertThat(exchange.machine.state().apiKeys.get(1).enabled()).isTrue();
    }

    private void upgrade() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.SAFEGUARDS)));
    }

    private Response set(final PrincipalKey sender, final long id, final long generation, final boolean enabled) {
        return exchange.send(sender, PERSON, c -> c.setApiKey(id, generation, enabled));
    }

    private static void refused(final Response response) {
        assertThat(response.reason()).isEqualTo(RejectReason.API_KEY_REVOKED);
    }
}
