package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the commands of a firm's back end can reach, and that its block is kept apart from all others. */
class BackEndTest {
    private static final long OWN = ReservedAccounts.FIRST_OF_BACK_END;
    private static final long OPERATORS = OWN + 1;

    private final EngineFixture exchange = EngineFixture.openedAt(EncodingVersions.SAFEGUARDS);

    @BeforeEach
    void openAccounts() {
        accept(exchange.adapt(OWN, c -> c.openBackEndAccount("alice")));
        accept(exchange.operate(OPERATORS, c -> c.createAccount(0)));
    }

    @Test
    void shouldBeDormantUntilItsEncodingVersion() {
        final EngineFixture older = EngineFixture.openedAt(EncodingVersions.SAFEGUARDS - 1);

        assertThat(older.adapt(OWN, c -> c.openBackEndAccount("alice")).reason())
                .isEqualTo(RejectReason.UNSUPPORTED);
    }

    @Test
    void shouldOpenOnlyFreeNumbersOfItsRange() {
        refused(OWN - 1, c -> c.openBackEndAccount("bob"), RejectReason.RESERVED_ACCOUNT);
        refused(ReservedAccounts.FIRST_PERSON, c -> c.openBackEndAccount("bob"), RejectReason.RESERVED_ACCOUNT);
        refused(OWN, c -> c.openBackEndAccount("bob"), RejectReason.ALREADY_EXISTS);
        refused(OPERATORS, c -> c.openBackEndAccount("bob"), RejectReason.ALREADY_EXISTS);
        refused(OWN + 2, c -> c.openBackEndAccount(""), RejectReason.INVALID_NAME);
        refused(OWN + 2, c -> c.openBackEndAccount("a\nb"), RejectReason.INVALID_NAME);
    }

    @Test
    void shouldTouchNoAccountThatItDidNotOpen() {
        accept(exchange.operate(OPERATORS, c -> c.setApiKey(7, 1, true)));

        for (final long account : new long[] {0, ReservedAccounts.HOUSE, OPERATORS, OWN + 2}) {
            refused(account, c -> c.setBackEndKey(8, true), RejectReason.UNKNOWN_ACCOUNT);
            refused(account, c -> c.setBackEndKey(7, false), RejectReason.UNKNOWN_ACCOUNT);
            refused(account, c -> c.setBackEndBlock(0), RejectReason.UNKNOWN_ACCOUNT);
        }
        refused(OWN, c -> c.setBackEndKey(7, true), RejectReason.ALREADY_EXISTS);
        refused(OWN, c -> c.setBackEndKey(7, false), RejectReason.UNKNOWN_API_KEY);
    }

    @Test
    void shouldRefuseItsCommandsFromAGateway() {
        assertThat(exchange.trade(OWN + 2, c -> c.openBackEndAccount("bob")).reason())
                .isEqualTo(RejectReason.NOT_AUTHORISED);
        assertThat(exchange.trade(OWN, c -> c.setBackEndKey(7, true)).reason()).isEqualTo(RejectReason.NOT_AUTHORISED);
        assertThat(exchange.trade(OWN, c -> c.setBackEndBlock(1)).reason()).isEqualTo(RejectReason.NOT_AUTHORISED);
    }

    @Test
    void shouldIssueAKeyOnceAndRevokeOnlyItsOwn() {
        accept(exchange.operate(OWN, c -> c.setApiKey(7, 1, true)));
        refused(OWN, c -> c.setBackEndKey(7, false), RejectReason.UNKNOWN_API_KEY);

        accept(exchange.adapt(OWN, c -> c.setBackEndKey(8, true)));
        accept(exchange.operate(OWN, c -> c.setApiKey(8, 2, true)));
        accept(exchange.adapt(OWN, c -> c.setBackEndKey(8, false)));

        refused(OWN, c -> c.setBackEndKey(8, true), RejectReason.ALREADY_EXISTS);
        assertThat(exchange.adapt(OWN, c -> c.setBackEndKey(8, false)).firstSequence())
                .as("the events of a repetition")
                .isZero();
        assertThat(exchange.machine.state().apiKeys.get(8).enabled()).isFalse();
    }

    @Test
    void shouldCancelTheOrdersOfABlockedAccount() {
        exchange.deposit(OWN, EngineFixture.USD, "100");
        final long order = exchange.limit(OWN, Side.BUY, "1", "1").orderId();

        accept(exchange.adapt(OWN, c -> c.setBackEndBlock(0)));

        assertThat(order).isPositive();
        assertThat(exchange.cancel(OWN, order).isAccepted()).isFalse();
        assertThat(exchange.limit(OWN, Side.BUY, "1", "1").reason()).isEqualTo(RejectReason.ACCOUNT_BLOCKED);
    }

    @Test
    void shouldNotReopenAClosedAccount() {
        accept(exchange.operate(OWN, Commands::closeAccount));

        final long block = exchange.adapt(OWN, c -> c.setBackEndBlock(0)).firstSequence();
        accept(exchange.adapt(OWN, c -> c.setBackEndBlock(block)));

        assertThat(status(exchange.machine)).isEqualTo(AccountStatus.CLOSED);
        refused(OWN, c -> c.setBackEndKey(8, true), RejectReason.ACCOUNT_BLOCKED);
    }

    /** The oracle keeps the two kinds of block in two variables. */
    @Test
    void shouldLiftOnlyItsOwnBlockInAnyOrderOfBlocks() {
        final Random random = new Random(130);
        boolean isBlockedByOthers = false;
        long ownBlock = 0;
        long lastLifted = 1;
        for (int step = 0; step < 400; step++) {
            final long lifted = ownBlock == 0 || random.nextInt(3) == 0 ? lastLifted : ownBlock;
            switch (random.nextInt(8)) {
                case 0 -> {
                    accept(blockAsAnother(random.nextInt(3)));
                    isBlockedByOthers = true;
                }
                case 1 -> {
                    accept(exchange.operate(OWN, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "why")));
                    isBlockedByOthers = false;
                    ownBlock = 0;
                }
                case 2, 3, 4 -> {
                    final Response response = exchange.adapt(OWN, c -> c.setBackEndBlock(0));
                    ownBlock = ownBlock == 0 ? response.lastSequence() : ownBlock;
                }
                default -> {
                    accept(exchange.adapt(OWN, c -> c.setBackEndBlock(lifted)));
                    ownBlock = lifted == ownBlock ? 0 : ownBlock;
                    lastLifted = lifted;
                }
            }
            assertThat(status(exchange.machine))
                    .as("after step %d", step)
                    .isEqualTo(isBlockedByOthers || ownBlock != 0 ? AccountStatus.BLOCKED : AccountStatus.ACTIVE);
        }
    }

    @Test
    void shouldKeepBothBlocksInASnapshot() {
        accept(exchange.adapt(OWN, c -> c.setBackEndKey(8, true)));
        accept(exchange.adapt(OWN, c -> c.setBackEndBlock(0)));
        assertRestored();

        accept(blockAsAnother(0));
        assertRestored();
    }

    @Test
    void shouldKeepLaterChangesOutOfASnapshotInProgress() {
        final long block = exchange.adapt(OWN, c -> c.setBackEndBlock(0)).lastSequence();
        final SlicedSnapshot snapshot = new SlicedSnapshot(exchange.machine);

        accept(exchange.adapt(OWN, c -> c.setBackEndBlock(block)));
        accept(exchange.adapt(OWN, c -> c.setBackEndKey(8, true)));
        accept(exchange.adapt(OWN + 2, c -> c.openBackEndAccount("bob")));

        assertThatCode(snapshot::finish).doesNotThrowAnyException();
    }

    private Response blockAsAnother(final int way) {
        if (way == 0) {
            return exchange.operate(OWN, c -> c.setAccount(AccountStatus.BLOCKED, 0, 0, 0, "why"));
        }
        final PrincipalKey sender = way == 1 ? EngineFixture.OPERATOR : EngineFixture.GATEWAY;
        return exchange.send(sender, OWN, c -> c.killSwitch("why"));
    }

    private void assertRestored() {
        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        final ExchangeState state = exchange.machine.state();
        assertThat(restored.state().details.backEnd(restored.state().accounts.find(OWN)))
                .isEqualTo(state.details.backEnd(state.accounts.find(OWN)));
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    private static AccountStatus status(final ExchangeStateMachine machine) {
        return machine.state().accounts.status(machine.state().accounts.find(OWN));
    }

    private void refused(final long account, final Function<Commands, byte[]> command, final RejectReason reason) {
        assertThat(exchange.adapt(account, command).reason()).isEqualTo(reason);
    }
}
