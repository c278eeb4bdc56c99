package io.unidatum.exchange.history;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.HistoryOpening;
import io.unidatum.exchange.engine.fixture.MachineFacts;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.engine.fixture.RandomStep.Kind;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.fixture.StepWriter.Input;
import io.unidatum.exchange.engine.fixture.Steps;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs random {@link Steps} on the real state machine, to give the readers of the journal something to read. It keeps
 * the history busy: every step writes events, and whatever stops trading is soon undone. The same seed gives the same
 * history. Not thread safe.
 */
public final class RandomHistory {
    /** The id of the first trading account. */
    public static final long FIRST_ACCOUNT = StepWriter.FIRST_ACCOUNT;

    /** The number of instruments, whose ids start at 1. */
    public static final int INSTRUMENTS = 3;

    /** The cluster session on which all commands arrive. */
    static final long SESSION = 1;

    private static final long ONE = 100_000_000L;
    private static final long CENT = 1_000_000L;

    /** The mean number of steps for which a halt, a block, other terms or a lack of capacity last. */
    private static final int RESUME_EVERY = 8;

    /** A lower limit on the open orders hinders trading. */
    private static final long AMPLE_ORDERS = 1_000;

    private final Commands commands = new Commands();
    private final List<Accepted> accepted = new ArrayList<>();
    private final Set<Integer> omitted = new HashSet<>();
    private final ExchangeStateMachine machine;
    private final MachineFacts facts;
    private final StepWriter writer;
    private final Random random;
    private final Consumer<Input> observer;
    private long nowNs;

    /** A random command that the state machine accepted, and the kind of step that produced it. */
    public record Accepted(Kind kind, byte[] message) {}

    /**
     * Opens an exchange with funded accounts.
     *
     * @param seed the random seed.
     * @param encodingVersion selects the features that the history uses.
     * @param journal receives the frames.
     */
    public RandomHistory(final long seed, final int encodingVersion, final JournalSink journal) {
        this(seed, encodingVersion, journal, input -> {});
    }

    /** The observer sees each input before the state machine does. */
    RandomHistory(
            final long seed, final int encodingVersion, final JournalSink journal, final Consumer<Input> observer) {
        this.observer = observer;
        machine = new ExchangeStateMachine(journal);
        facts = new MachineFacts(machine);
        random = new Random(seed);
        final EngineFixture opening = HistoryOpening.of(encodingVersion);
        for (final EngineFixture.Logged entry : opening.log) {
            execute(new Input(entry.time(), entry.key(), SESSION, entry.message(), false));
        }
        nowNs = opening.now + SECOND;
        writer = new StepWriter(facts, nowNs);
        // The opening and the steps have request ids of their own.
        commands.requestIdHigh = 7;
        if (encodingVersion >= EncodingVersions.LISTS_AND_LIMITS) {
            accept(operate(
                    FIRST_ACCOUNT, c -> c.setSpendingLimit(FIRST_ACCOUNT, "DEC", 100 * ONE, SpendingPeriod.HOUR)));
        }
    }

    /** Returns the state machine, for snapshots and queries. */
    public ExchangeStateMachine machine() {
        return machine;
    }

    /** Returns the cluster time, in ns. */
    public long now() {
        return machine.time();
    }

    /** Returns the random commands that have been accepted so far. */
    public List<Accepted> accepted() {
        return accepted;
    }

    /** Leaves the commands with a template id out of the rest of the history. */
    public void omit(final int templateId) {
        omitted.add(templateId);
    }

    /** Runs the given number of steps. */
    public void run(final int count) {
        for (int i = 0; i < count; i++) {
            step();
        }
    }

    /** Lets some time pass, and executes random inputs until one has written events. */
    public void step() {
        passTime();
        stepNow();
    }

    /**
     * Makes a trade whose rebate is capped by the taker's fee, and which freezes the maker for good. Random steps never
     * use the two accounts, so they cannot undo that. Call this first, and with an encoding version that has firms.
     */
    public void freezeMaker() {
        final long maker = FIRST_ACCOUNT + 100;
        final long taker = maker + 1;
        final long price = 100 * ONE;
        accept(operate(maker, c -> c.createAccount(1)));
        accept(operate(taker, c -> c.createAccount(1)));
        accept(operate(maker, c -> c.adjust(DEC, 10 * ONE, "funds")));
        accept(operate(taker, c -> c.adjust(USD, 10 * price, "funds")));
        accept(trade(maker, c -> c.setMakerProtection(DEC_USD, ONE, SECOND, 0)));
        final Level[] quotes = {new Level(Side.SELL, price, ONE), new Level(Side.SELL, price + CENT, ONE)};
        accept(trade(maker, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.CANCEL_NEWEST, quotes)));
        accept(trade(taker, c -> c.newOrder(DEC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.IOC, price, ONE, "")));
    }

    /** Runs the given number of steps, with no time between their commands. */
    void burst(final int count) {
        passTime();
        for (int i = 0; i < count; i++) {
            stepNow();
        }
    }

    /** Places a ladder of orders above the market and cancels it with one command, all at one instant. */
    void ladder(final int levels) {
        final long account = FIRST_ACCOUNT + 1;
        for (int i = 0; i < levels; i++) {
            final long price = 200 * ONE + i * CENT;
            final long quantity = CENT * (1 + random.nextInt(50));
            accept(trade(
                    account,
                    c -> c.newOrder(DEC_USD, Side.SELL, OrderType.LIMIT, TimeInForce.GTC, price, quantity, "")));
        }
        accept(trade(account, c -> c.massCancel(DEC_USD, Side.SELL)));
    }

    /** Gives an input to a state machine. */
    static void apply(final Input input, final ExchangeStateMachine target) {
        final byte[] message = input.message();
        if (message != null) {
            target.onCommand(
                    input.time(), input.sessionId(), input.key(), new UnsafeBuffer(message), 0, message.length);
        } else if (input.sessionCloses()) {
            target.onSessionClosed(input.time(), input.sessionId());
        } else {
            target.onTimer(input.time());
        }
    }

    static int templateOf(final byte[] message) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
    }

    private void stepNow() {
        if (random.nextInt(RESUME_EVERY) == 0) {
            resumeTrading();
        }
        // Many steps are invalid on purpose or too new for the encoding version, and readers never see a rejection.
        final long before = machine.lastSequence();
        while (machine.lastSequence() == before) {
            attempt(Steps.forReaders(random));
        }
    }

    private void attempt(final RandomStep step) {
        if (step.kind() == Kind.TIMER) {
            nowNs += step.a() % 10 * SECOND;
        } else if (step.kind() == Kind.DAYS && machine.encodingVersion() >= EncodingVersions.FIRMS) {
            // Fee tiers are reviewed daily. Longer gaps would only make the ledger create more partitions.
            nowNs += 86_400 * SECOND;
        }
        final Input input = writer.toSingleInput(step, nowNs, SESSION);
        if (input.message() == null) {
            execute(input);
        } else if (!omitted.contains(templateOf(input.message()))) {
            execute(input);
            if (Response.decode(machine.response()).isAccepted()) {
                accepted.add(new Accepted(step.kind(), input.message()));
            }
        }
    }

    private void resumeTrading() {
        for (final long instrument : facts.restrictedInstruments()) {
            if (!facts.isListed(instrument)) {
                operate(0, c -> c.setListing(instrument, ListingState.LISTED, 0, 0));
            } else if (!setStatus(instrument, InstrumentStatus.OPEN).isAccepted()) {
                // A crossed book opens only through an auction.
                setStatus(instrument, InstrumentStatus.AUCTION);
                setStatus(instrument, InstrumentStatus.OPEN);
            }
        }
        facts.restorationsOfTerms().forEach(command -> operate(0, command));
        for (final long account : facts.blockedAccounts()) {
            operate(account, c -> c.setAccount(AccountStatus.ACTIVE, 0, 0, 0, "resume"));
        }
        if (machine.capacity().orders() < AMPLE_ORDERS) {
            operate(0, c -> c.setCapacity(Capacity.NONE.with(Resource.ORDERS, AMPLE_ORDERS)));
        }
    }

    private Response setStatus(final long instrument, final InstrumentStatus status) {
        return operate(0, c -> c.setInstrumentStatus(instrument, status, "resume"));
    }

    private void passTime() {
        final int dice = random.nextInt(1_000);
        if (dice == 0) {
            nowNs += 40_000 * SECOND;
        } else if (dice < 50) {
            nowNs += random.nextInt(10) * SECOND;
        }
        nowNs += 1_000 + random.nextInt(100_000_000);
    }

    private Response operate(final long account, final Function<Commands, byte[]> command) {
        return send(EngineFixture.OPERATOR, account, command);
    }

    private Response trade(final long account, final Function<Commands, byte[]> command) {
        return send(EngineFixture.GATEWAY, account, command);
    }

    private Response send(final PrincipalKey key, final long account, final Function<Commands, byte[]> command) {
        commands.requestId++;
        commands.account = account;
        commands.validUntil = nowNs + 5 * SECOND;
        execute(new Input(nowNs, key, SESSION, command.apply(commands), false));
        return Response.decode(machine.response());
    }

    private void execute(final Input input) {
        observer.accept(input);
        apply(input, machine);
    }
}
