package io.unidatum.exchange.history;

import static io.unidatum.exchange.engine.fixture.EngineFixture.GATEWAY;
import static io.unidatum.exchange.engine.fixture.EngineFixture.NODE;
import static io.unidatum.exchange.engine.fixture.EngineFixture.OPERATOR;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.fixture.StepWriter.Input;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsDecoder;
import io.unidatum.exchange.sbe.order.SetSpendingLimitDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Plays a random history on two state machines, of which only one has the short cut, and compares every response and
 * the journals. The gateway's commands travel in groups, among {@link NearlyPlainCommands}. Some groups are resent.
 */
final class NumberedHistory {
    private final ExchangeStateMachine with = newMachine();
    private final ExchangeStateMachine without = newMachine();
    private final CommandGroupWriter group = new CommandGroupWriter();
    private final GroupOutcomeReader outcomes = new GroupOutcomeReader();
    private final Commands commands = new Commands();
    private final Map<Long, ClientSender> clients = new HashMap<>();
    private final Random random;
    private final NearlyPlainCommands nearlyPlain;
    private final Map<String, Integer> taken;

    private SlicedSnapshot snapshot;
    private long timeNs;
    private long epoch;
    private long nextNumber = 1;
    private boolean isGroupOpen;

    /** A client's own sender. */
    private static final class ClientSender {
        long epoch;
        long nextNumber = 1;
    }

    private NumberedHistory(final long seed, final Map<String, Integer> taken) {
        this.taken = taken;
        random = new Random(seed);
        nearlyPlain = new NearlyPlainCommands(with.state(), random);
        without.shortCut().disable();
        commands.requestIdHigh = 8;
    }

    /**
     * Plays one history.
     *
     * @param taken counts the kinds of command that were seen to take the short cut.
     */
    static void play(final long seed, final int encodingVersion, final int bursts, final Map<String, Integer> taken) {
        new NumberedHistory(seed, taken).play(seed, encodingVersion, bursts);
    }

    private void play(final long seed, final int encodingVersion, final int bursts) {
        final RandomHistory history = new RandomHistory(
                seed, encodingVersion, (buffer, offset, length, first, count, chain, position) -> {}, this::onInput);
        if (random.nextInt(3) != 0) {
            // An account hardly ever loses these limits again, and they close the short cut.
            history.omit(SetAccountLimitsDecoder.TEMPLATE_ID);
            history.omit(SetSpendingLimitDecoder.TEMPLATE_ID);
        }
        for (int i = 0; i < bursts; i++) {
            history.burst(1 + random.nextInt(20));
            sendGroup();
            disturb();
            assertThat(with.stateHash()).isEqualTo(without.stateHash());
        }
        assertThat(without.shortCut().count()).isZero();
    }

    private void onInput(final Input input) {
        final boolean isNumbered = input.message() != null
                && GATEWAY.equals(input.key())
                && with.state().hasGroups()
                && RandomHistory.templateOf(input.message()) != BatchDecoder.TEMPLATE_ID;
        if (!isNumbered || input.time() != timeNs) {
            sendGroup();
        }
        timeNs = input.time();
        if (!isNumbered) {
            RandomHistory.apply(input, with);
            RandomHistory.apply(input, without);
            return;
        }
        add(input.message());
        for (int i = random.nextInt(4); i > 0; i--) {
            add(nearlyPlain.next(input.message(), timeNs));
        }
    }

    /** Begins or ends one of the conditions that random histories seldom have. */
    private void disturb() {
        final int dice = random.nextInt(40);
        send(NODE, 0, c -> c.reportSpace(0, dice == 0));
        send(NODE, 0, c -> c.reportSpace(1, dice == 0));
        if (dice == 1) {
            final Resource resource = pick(Resource.ORDERS, Resource.POSITIONS, Resource.BALANCES);
            final long limit = Math.max(1, with.usage(resource) + random.nextInt(3));
            send(OPERATOR, 0, c -> c.setCapacity(Capacity.NONE.with(resource, limit)));
        } else if (dice < 8) {
            send(OPERATOR, 0, c -> c.setCapacity(Capacity.MAXIMUM));
        } else if (dice < 16) {
            final int maxOpenOrders = pick(0, 0, 0, 3, 20);
            final int maxRate = pick(0, 0, 0, 5);
            send(
                    OPERATOR,
                    nearlyPlain.account(),
                    c -> c.setAccount(AccountStatus.ACTIVE, 0, maxOpenOrders, maxRate, "limits"));
        }
        if (snapshot != null) {
            snapshot.finish();
        }
        snapshot = dice >= 36 ? new SlicedSnapshot(with) : null;
    }

    private void add(final byte[] command) {
        // Only a group of one command shows which command has taken the short cut.
        final boolean isAlone = random.nextInt(6) == 0;
        final int dice = random.nextInt(10);
        final CommandIdentity identity = dice == 0
                ? CommandIdentity.REQUEST_ID
                : dice < 4 ? CommandIdentity.CLIENT_NUMBER : CommandIdentity.GATEWAY_NUMBER;
        final byte[] sent = identity == CommandIdentity.CLIENT_NUMBER ? withClientNumber(command) : command;
        if (isAlone) {
            sendGroup();
        }
        while (!isGroupOpen || !group.add(new UnsafeBuffer(sent), 0, sent.length, identity)) {
            sendGroup();
            if (epoch == 0) {
                epoch = send(GATEWAY, 0, c -> c.openSender(CommandRules.MAX_GROUP_COMMANDS))
                        .orderId();
            }
            group.begin(epoch, nextNumber, nextNumber);
            isGroupOpen = true;
        }
        if (isAlone) {
            final long before = with.shortCut().count();
            sendGroup();
            if (with.shortCut().count() > before) {
                count(sent, identity);
            }
        }
    }

    /** Gives a command a number of its account's sender, which is sometimes an old number or another's sender. */
    private byte[] withClientNumber(final byte[] command) {
        final long account = NearlyPlainCommands.header(command).account();
        final long owner = random.nextInt(30) == 0 ? nearlyPlain.account() : account;
        if (!clients.containsKey(owner)) {
            sendGroup();
            clients.put(owner, new ClientSender());
            commands.actor = owner;
            clients.get(owner).epoch =
                    send(GATEWAY, owner, c -> c.openSender(64)).orderId();
            commands.actor = 0;
        }
        final ClientSender client = clients.get(owner);
        final long number = random.nextInt(10) == 0 ? client.nextNumber - random.nextInt(3) : client.nextNumber++;
        final byte[] numbered = command.clone();
        NearlyPlainCommands.headerEncoder(numbered)
                .requestIdHigh(client.epoch)
                .requestIdLow(number)
                .actor(random.nextInt(30) == 0 ? 0 : owner);
        return numbered;
    }

    private void count(final byte[] command, final CommandIdentity identity) {
        final CommandOutcomeDecoder outcome = outcomes.outcome(0);
        final boolean isCancel = RandomHistory.templateOf(command) == CancelOrderDecoder.TEMPLATE_ID;
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final String kind;
        if (isCancel) {
            final long orderId = new CancelOrderDecoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .orderId();
            kind = orderId == 0 ? "cancel by client order id" : "cancel by id";
        } else {
            final NewOrderDecoder order = new NewOrderDecoder().wrapAndApplyHeader(buffer, 0, header);
            kind = order.flags().postOnly() ? "post-only" : order.timeInForce().name();
            if (order.header().connectionId() != 0) {
                taken.merge("order of a connection", 1, Integer::sum);
            }
        }
        taken.merge(kind + (outcome.filledQuantity() == 0 ? "" : " with fills"), 1, Integer::sum);
        taken.merge(identity.name(), 1, Integer::sum);
    }

    private void sendGroup() {
        if (!isGroupOpen) {
            return;
        }
        isGroupOpen = false;
        nextNumber += group.count();
        final byte[] message = new byte[group.length()];
        group.buffer().getBytes(0, message);
        for (int copies = random.nextInt(8) == 0 ? 2 : 1; copies > 0; copies--) {
            final byte[] response = execute(GATEWAY, message);
            assertThat(outcomes.wrap(new UnsafeBuffer(response), 0, response.length))
                    .isTrue();
        }
        if (outcomes.count() == 0) {
            epoch = 0;
            nextNumber = 1;
        }
    }

    private Response send(final PrincipalKey key, final long account, final Function<Commands, byte[]> command) {
        commands.requestId++;
        commands.account = account;
        commands.validUntil = timeNs + 5 * SECOND;
        return Response.decode(new UnsafeBuffer(execute(key, command.apply(commands))));
    }

    private byte[] execute(final PrincipalKey key, final byte[] message) {
        final byte[] response = execute(with, key, message);
        assertThat(response).as("the response").isEqualTo(execute(without, key, message));
        assertThat(with.chainHash()).as("the journal's hash").isEqualTo(without.chainHash());
        return response;
    }

    private byte[] execute(final ExchangeStateMachine machine, final PrincipalKey key, final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        return EngineFixture.response(
                machine, machine.onCommand(timeNs, RandomHistory.SESSION, key, buffer, 0, message.length));
    }

    @SafeVarargs
    private <T> T pick(final T... values) {
        return values[random.nextInt(values.length)];
    }

    private static ExchangeStateMachine newMachine() {
        return new ExchangeStateMachine((buffer, offset, length, first, count, chain, position) -> {});
    }
}
