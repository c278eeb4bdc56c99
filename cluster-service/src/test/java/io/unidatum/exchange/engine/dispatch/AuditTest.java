package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.RecordedJournal;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SampleCommands;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks that every accepted operator command writes an event that identifies it. */
class AuditTest {
    private static final int MAX_TEMPLATE_ID = 63;
    private static final int GENESIS = 1;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Sample commands by template id. They are valid if account 1001 has a resting order and a withdrawal. */
    private final Map<Integer, Function<Commands, byte[]>> samples = new LinkedHashMap<>();

    AuditTest() {
        add(0, c -> c.createAsset(4, "ETH"));
        add(0, c -> c.createInstrument(9, "BTC/DEC", 3, 1, d("0.01"), d("0.01"), d("1000"), 50_000));
        add(0, c -> c.setInstrumentStatus(DEC_USD, InstrumentStatus.POST_ONLY, "why"));
        add(0, c -> c.setInstrumentRules(DEC_USD, d("5"), 1, 2, 3, 4, "why"));
        add(1009, c -> c.createAccount(0));
        add(1001, c -> c.setAccount(AccountStatus.ACTIVE, 0, 5, 5, "why"));
        add(0, c -> c.setFeeTier(1, 10, 20));
        add(1001, c -> c.setApiKey(5, 1, true));
        add(0, c -> c.setPrincipal(new PrincipalKey(7, 7, 7, 7), Role.OPERATOR, true));
        add(1001, c -> c.deposit(1, d("5"), 99));
        add(1001, c -> c.adjust(1, -d("5"), "why"));
        add(0, Commands::recordStateHash);
        add(0, c -> c.setEncodingVersion(EncodingVersions.LAST));
        add(0, c -> c.raiseIds(1, 1, 1));
        add(0, c -> c.setWithdrawalRules(1, 1, 2, 3, true, "why"));
        add(1001, c -> c.cancelWithdrawal(1));
        add(1001, c -> c.endWithdrawal(1, WithdrawalState.FAILED, 0, 0, "why"));
        add(0, c -> c.setConsumer("other", true, "why"));
        add(0, c -> c.acknowledge("ledger", 1, 32));
        add(0, c -> c.setRetention(EngineFixture.SECOND, 1));
        add(0, c -> c.setCapacity(Capacity.INITIAL));
        add(1001, c -> c.setAccountLimits(0, 1, 2, 3));
        add(1001, c -> c.setSubAccount(0, "desk"));
        add(0, c -> c.setVolumeTier(0, 1, 1));
        add(0, c -> c.setMarketFees(DEC_USD, 0, -1, 1, true));
        add(1001, c -> c.setSpendingLimit(5, "USD", 1, SpendingPeriod.DAY));
        add(1001, c -> c.massCancel(0, Side.NULL_VAL));
        add(1001, c -> c.firmMassCancel(0, Side.NULL_VAL));
        add(1001, c -> c.cancel(1, ""));
        add(1001, c -> c.killSwitch("why"));
        add(0, c -> c.setListing(DEC_USD, ListingState.DELISTED, 0, 0));
        add(0, c -> c.setInstrumentTerms(DEC_USD, d("1"), 0, 0, false));
        add(0, c -> c.setAsset(1, "DeCoin", 1, 8));
        add(ReservedAccounts.FEES, c -> c.moveFunds(1001, EngineFixture.USD, 1, 99));
        add(1002, Commands::closeAccount);
        add(ReservedAccounts.FIRST_OF_BACK_END + 1, c -> c.openBackEndAccount("bob"));
        add(ReservedAccounts.FIRST_OF_BACK_END, c -> c.setBackEndBlock(0));
    }

    @Test
    void shouldKnowEveryCommandThatAnOperatorMaySend() {
        final CommandRouter router = exchange().machine.router();
        final TreeSet<Integer> ofOperators = new TreeSet<>();
        for (int templateId = 0; templateId <= MAX_TEMPLATE_ID; templateId++) {
            if (templateId != GENESIS && router.mayBeSentBy(templateId, Role.OPERATOR)) {
                ofOperators.add(templateId);
            }
        }
        assertThat(new TreeSet<>(samples.keySet())).isEqualTo(ofOperators);
    }

    @Test
    void shouldLeaveAnEventThatNamesTheCommand() {
        samples.forEach((templateId, sample) -> {
            final EngineFixture exchange = exchange();
            final int frames = exchange.journal.frames.size();
            final Response response = exchange.operate(0, sample);
            assertThat(response.isAccepted()).as("%d: %s", templateId, response).isTrue();
            assertThat(response.firstSequence()).as("template %d", templateId).isPositive();
            final List<long[]> origins = new ArrayList<>();
            exchange.journal.frames.subList(frames, exchange.journal.frames.size()).stream()
                    .map(AuditTest::originOfFirst)
                    .forEach(origins::add);
            assertThat(origins)
                    .as("template %d", templateId)
                    .containsExactly(new long[] {response.requestIdHigh(), response.requestIdLow()});
        });
    }

    private static EngineFixture exchange() {
        final EngineFixture exchange = SampleCommands.exchange();
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.LAST)));
        accept(exchange.operate(1001, c -> c.setApiKey(5, 1, true)));
        accept(exchange.adapt(ReservedAccounts.FIRST_OF_BACK_END, c -> c.openBackEndAccount("alice")));
        return exchange;
    }

    private void add(final long account, final Function<Commands, byte[]> sample) {
        final Function<Commands, byte[]> ofAccount = commands -> {
            commands.account = account;
            return sample.apply(commands);
        };
        samples.put(
                new MessageHeaderDecoder()
                        .wrap(new UnsafeBuffer(ofAccount.apply(new Commands())), 0)
                        .templateId(),
                ofAccount);
    }

    /** Decodes the origin of a frame's first event. The origin is the first field of every administrative event. */
    private static long[] originOfFirst(final RecordedJournal.Frame frame) {
        final FrameEvents events = new FrameEvents();
        final JournalFrameDecoder block = new JournalFrameDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame.bytes()), 0, new MessageHeaderDecoder());
        assertThat(events.wrap(block, frame.bytes().length)).isNull();
        assertThat(events.next()).isTrue();
        final OriginDecoder origin = new OriginDecoder().wrap(events.buffer(), events.offset() + HEADER);
        return new long[] {origin.requestIdHigh(), origin.requestIdLow()};
    }
}
