package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A gateway's dispatcher and a real state machine, joined by two queues from which a test delivers or drops messages.
 */
final class ConnectedDispatcher {
    static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    static final long ONE = 100_000_000L;
    static final long ACCOUNT = 1_001;
    static final int WINDOW = 512;
    static final PrincipalKey GATEWAY = new PrincipalKey(5, 6, 7, 8);

    private static final PrincipalKey OPERATOR = new PrincipalKey(1, 2, 3, 4);
    private static final long VALIDITY_NS = 25 * SECOND;

    final Deque<byte[]> ingress = new ArrayDeque<>();
    final Deque<byte[]> egress = new ArrayDeque<>();

    /** Each command's name with its reject reason or failure, in the order in which the listeners were called. */
    final List<String> told = new ArrayList<>();

    final List<CommandResult> results = new ArrayList<>();
    final SubmissionQueue queue = new SubmissionQueue(WINDOW);
    final CommandDispatcher dispatcher;
    final ExchangeStateMachine machine =
            new ExchangeStateMachine((buffer, offset, length, first, count, hash, position) -> {});
    long nowNs = 1_800_000_000L * SECOND;

    /** The error in the gateway's estimate of the cluster's time. Any response corrects it. */
    long clockErrorNs;

    long timeoutNs = 20 * SECOND;
    long offerResult = 1;
    CommandIdentity identity = CommandIdentity.GATEWAY_NUMBER;

    private final GroupOutcomeReader group = new GroupOutcomeReader();
    private long lastRequestId;

    /** Opens an exchange with one market and one funded account. The dispatcher has not sent anything yet. */
    ConnectedDispatcher(final int encodingVersion) {
        operate(TestCommands.genesis(OPERATOR.toBytes(), 0, 0));
        operate(TestCommands.setEncodingVersion(encodingVersion));
        operate(TestCommands.setPrincipal(GATEWAY.toBytes(), Role.GATEWAY, true));
        operate(TestCommands.createAsset(1, "DEC"));
        operate(TestCommands.createAsset(2, "USD"));
        operate(TestCommands.createInstrument(1, "DEC/USD", 1, 2, ONE, ONE, 1_000 * ONE));
        operate(TestCommands.createAccount(ACCOUNT));
        operate(TestCommands.deposit(ACCOUNT, 2, 100_000_000 * ONE));
        dispatcher = new CommandDispatcher(
                WINDOW, SECOND, new SenderRequest(WINDOW, SECOND, 7, () -> nowNs + clockErrorNs), queue::release);
        dispatcher.openSender();
    }

    /** Returns a dispatcher whose request for a sender has been answered. */
    static ConnectedDispatcher started(final int encodingVersion) {
        final ConnectedDispatcher link = new ConnectedDispatcher(encodingVersion);
        link.settle();
        return link;
    }

    /** A bid for one unit. */
    static Consumer<CommandEncoder> order(final String clientOrderId, final long price) {
        return command -> command.newOrder()
                .instrumentId(1)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(price * ONE)
                .quantity(ONE)
                .clientOrderId(clientOrderId);
    }

    static Consumer<CommandEncoder> cancel(final String clientOrderId) {
        return command -> command.cancelOrder().clientOrderId(clientOrderId);
    }

    /** Submits a command of the account, without sending it. */
    void submit(final String name, final Consumer<CommandEncoder> body) {
        final CommandEncoder command = encode(body);
        assertThat(queue.submit(command.buffer(), 0, command.length(), nowNs + timeoutNs, listener(name)))
                .isTrue();
        queue.take(dispatcher::add, 1);
    }

    /** Submits an order without a client order id, so that a second execution would place a second order. */
    void submit(final String name) {
        submit(name, order("", 1));
    }

    /** Submits a batch, whose commands are called by its name and their index. */
    void submitBatch(final String name, final List<Consumer<CommandEncoder>> bodies) {
        final UnsafeBuffer batch = new UnsafeBuffer(new byte[bodies.size() * Batches.MAX_INNER_LENGTH]);
        final CommandListener[] listeners = new CommandListener[bodies.size()];
        int length = 0;
        for (int i = 0; i < listeners.length; i++) {
            final CommandEncoder command = encode(bodies.get(i));
            batch.putBytes(length, command.buffer(), 0, command.length());
            length += command.length();
            listeners[i] = listener(name + i);
        }
        assertThat(queue.submitBatch(batch, 0, nowNs + timeoutNs, listeners)).isTrue();
        queue.take(dispatcher::add, 1);
    }

    /** Sends all that can be sent, and returns the numbers of the groups among it, as in {@code 1-3}. */
    List<String> send() {
        final int before = ingress.size();
        int work;
        do {
            work = dispatcher.send(this::offer, nowNs);
        } while (work > 0);
        final List<String> groups = new ArrayList<>();
        for (final byte[] message : ingress.stream().skip(before).toList()) {
            final UnsafeBuffer buffer = new UnsafeBuffer(message);
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
            if (header.templateId() == CommandGroupDecoder.TEMPLATE_ID) {
                final CommandGroupDecoder sent = new CommandGroupDecoder().wrapAndApplyHeader(buffer, 0, header);
                groups.add(sent.firstNumber() + "-" + (sent.firstNumber() + sent.count() - 1));
            }
        }
        return groups;
    }

    /** Executes the messages that are on their way to the cluster. */
    void execute() {
        while (!ingress.isEmpty()) {
            egress.add(execute(GATEWAY, ingress.poll()));
        }
    }

    /** Delivers the responses that are on their way to the gateway. */
    void respond() {
        while (!egress.isEmpty()) {
            respond(egress.poll(), true);
        }
    }

    void respond(final byte[] response, final boolean isCurrentTerm) {
        clockErrorNs = 0;
        final UnsafeBuffer buffer = new UnsafeBuffer(response);
        if (group.wrap(buffer, 0, response.length)) {
            dispatcher.onGroupOutcome(group);
            return;
        }
        for (int at = 0; at < response.length; at += Batches.messageLength(buffer, at)) {
            dispatcher.onOutcome(outcome(buffer, at), isCurrentTerm, nowNs);
        }
    }

    /** Delivers messages in both directions until none is left. */
    void settle() {
        do {
            execute();
            respond();
            send();
        } while (!ingress.isEmpty());
    }

    /** Loses all messages in both directions, and starts a new term. */
    void elect() {
        ingress.clear();
        egress.clear();
        machine.onNewTerm(nowNs);
        dispatcher.onNewTerm();
    }

    void pass(final long durationNs) {
        nowNs += durationNs;
        dispatcher.tick(this::offer, true, nowNs);
    }

    /** Executes an operator's command, which must be accepted. */
    void operate(final TestCommands.Command command) {
        final DirectBuffer buffer = command.buffer();
        final boolean isSigned = machine.encodingVersion() >= 4 && CommandProof.isNeeded(buffer, 0);
        final byte[] message = new byte[buffer.capacity() + (isSigned ? CommandProof.LENGTH : 0)];
        buffer.getBytes(0, message, 0, buffer.capacity());
        new CommandHeaderEncoder()
                .wrap(new UnsafeBuffer(message), MessageHeaderDecoder.ENCODED_LENGTH)
                .validUntil(nowNs + VALIDITY_NS);
        final CommandResult result = CommandResult.of(outcome(new UnsafeBuffer(execute(OPERATOR, message)), 0));
        assertThat(result.accepted()).as("%s", result).isTrue();
    }

    /** Executes a command that another gateway sends for the account. */
    CommandResult executeDirectly(final Consumer<CommandEncoder> body) {
        final CommandEncoder command = encode(body);
        final byte[] message = Arrays.copyOf(command.buffer().byteArray(), command.length());
        return CommandResult.of(outcome(new UnsafeBuffer(execute(GATEWAY, message)), 0));
    }

    byte[] execute(final PrincipalKey key, final byte[] message) {
        final byte[] response = new byte[machine.onCommand(++nowNs, key, new UnsafeBuffer(message), 0, message.length)];
        machine.response().getBytes(0, response);
        return response;
    }

    private CommandEncoder encode(final Consumer<CommandEncoder> body) {
        final CommandEncoder command = new CommandEncoder()
                .requestId(9, ++lastRequestId)
                .account(ACCOUNT)
                .validUntil(nowNs + VALIDITY_NS);
        body.accept(command);
        return command;
    }

    private long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (offerResult > 0) {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            ingress.add(message);
        }
        return offerResult;
    }

    private static CommandOutcomeDecoder outcome(final DirectBuffer buffer, final int offset) {
        return new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
    }

    private CommandListener listener(final String name) {
        return new CommandListener() {
            @Override
            public CommandIdentity identity() {
                return identity;
            }

            @Override
            public void onOutcome(final CommandOutcomeDecoder outcome) {
                told.add(name + " " + outcome.rejectReason());
                results.add(CommandResult.of(outcome));
            }

            @Override
            public void onFailure(final CommandFailure failure) {
                told.add(name + " failed " + failure);
            }
        };
    }
}
