package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Reference;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.order.DepositEncoder;
import io.unidatum.exchange.sbe.order.SetPrincipalEncoder;
import io.unidatum.exchange.simulator.cluster.Gateway.Fate;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends one connection's orders through a {@link Gateway}, and checks against the journal that they take effect in the
 * order sent, each at most once, and as the sender was told. Their account has a low rate limit, so that many get a
 * transient reject, which a resend must not turn into a late success.
 */
final class OrderedFlow {
    static final PrincipalKey KEY = new PrincipalKey(15, 0, 0, 15);
    static final int ORDERS_PER_SECOND = 10;

    private static final long ACCOUNT = 9_001;
    private static final int ASSET = 900;
    private static final int QUOTE_ASSET = 901;
    private static final long INSTRUMENT = 900;
    private static final long ONE = 100_000_000L;
    private static final long REQUEST_ID_HIGH = 0x0F10_0000_0000L;
    private static final long VALIDITY_NS = TimeUnit.SECONDS.toNanos(25);

    private final SimulatedCluster cluster;
    private final Gateway gateway;

    /** The fate of each order, whose index is also its client order id; null until it is known. */
    private final List<Fate> fates = new ArrayList<>();

    private long lastRequestId;
    private int wanted;
    private int answered;

    OrderedFlow(final SimulatedCluster cluster, final Gateway gateway) {
        this.cluster = cluster;
        this.gateway = gateway;
    }

    /** The commands that give the flow a key, an account and a market of its own. */
    List<Reference.Request> opening(final PrincipalKey operator) {
        final List<Consumer<CommandEncoder>> commands = List.of(
                command -> {
                    final SetPrincipalEncoder principal = command.setPrincipal();
                    principal.publicKey().w0(KEY.w0()).w1(KEY.w1()).w2(KEY.w2()).w3(KEY.w3());
                    principal.role(Role.GATEWAY).enabled(BooleanType.TRUE);
                },
                command -> command.createAsset().assetId(ASSET).name("FLOW"),
                command -> command.createAsset().assetId(QUOTE_ASSET).name("CASH"),
                command -> command.createInstrument()
                        .instrumentId(INSTRUMENT)
                        .symbol("FLOW/CASH")
                        .baseAsset(ASSET)
                        .quoteAsset(QUOTE_ASSET)
                        .tickSize(ONE)
                        .lotSize(ONE)
                        .maxOrderQuantity(ONE)
                        .protectionBand(50_000),
                command -> command.account(ACCOUNT).createAccount(),
                command -> command.account(ACCOUNT)
                        .setAccount()
                        .status(AccountStatus.ACTIVE)
                        .maxOrdersPerSecond(ORDERS_PER_SECOND),
                command -> {
                    final DepositEncoder deposit = command.account(ACCOUNT).deposit();
                    deposit.assetId(QUOTE_ASSET).amount(100 * ONE).depositId().w0(REQUEST_ID_HIGH);
                });
        return commands.stream()
                .map(this::encode)
                .map(command -> Arrays.copyOf(command.buffer().byteArray(), command.length()))
                .map(message -> new Reference.Request(operator, ByteBuffer.wrap(message)))
                .toList();
    }

    /** Runs the gateway's process. */
    void run(final List<MemberEndpoints> members, final Path folder, final Gateway.JournalListener journal) {
        gateway.start(members, folder, journal);
        while (true) {
            cluster.world.scheduler.await(() -> fates.size() < wanted, Long.MAX_VALUE);
            submit(fates.size());
        }
    }

    void send(final int orders) {
        wanted += orders;
    }

    boolean isAllAnswered() {
        return answered == wanted;
    }

    /** Checks all orders so far, which must have been answered. */
    void check() {
        final BitSet accepted = new BitSet();
        for (final int order : acceptedOrders()) {
            if (order < accepted.length()) {
                cluster.checker.report("order " + order + " took effect after order " + (accepted.length() - 1));
            }
            accepted.set(order);
        }
        for (int order = 0; order < fates.size(); order++) {
            final Fate fate = fates.get(order);
            if (fate != Fate.IN_DOUBT && accepted.get(order) != (fate == Fate.ACCEPTED)) {
                cluster.checker.report("the journal contradicts the outcome " + fate + " of order " + order);
            }
        }
    }

    private void submit(final int order) {
        fates.add(null);
        final CommandEncoder command = encode(encoder -> encoder.account(ACCOUNT)
                .newOrder()
                .instrumentId(INSTRUMENT)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.IOC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(ONE)
                .quantity(ONE)
                .clientOrderId(Integer.toString(order)));
        final CommandIdentity identity = order % 3 == 0 ? CommandIdentity.REQUEST_ID : CommandIdentity.GATEWAY_NUMBER;
        gateway.submit(command.buffer(), command.length(), identity, fate -> {
            if (fates.set(order, fate) != null) {
                cluster.checker.report("order " + order + " was answered twice");
            }
            answered++;
            cluster.count("ordered_" + fate.name().toLowerCase(Locale.ROOT));
        });
    }

    private CommandEncoder encode(final Consumer<CommandEncoder> body) {
        final CommandEncoder command = new CommandEncoder()
                .requestId(REQUEST_ID_HIGH, ++lastRequestId)
                .validUntil(cluster.world.wallNs() + VALIDITY_NS);
        body.accept(command);
        return command;
    }

    /** Returns the indexes of the orders that were accepted, in the order of the journal. */
    private List<Integer> acceptedOrders() {
        final List<Integer> orders = new ArrayList<>();
        final FrameEvents events = new FrameEvents();
        final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
        cluster.checker.reference.forEachFrame((frame, end) -> {
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            events.wrap(new JournalFrameDecoder().wrapAndApplyHeader(new UnsafeBuffer(frame), 0, header), frame.length);
            while (events.next()) {
                if (events.header().templateId() == OrderAcceptedDecoder.TEMPLATE_ID) {
                    accepted.wrapAndApplyHeader(events.buffer(), events.offset(), header);
                    if (accepted.instrumentId() == INSTRUMENT) {
                        orders.add(Integer.valueOf(accepted.clientOrderId()));
                    }
                }
            }
        });
        return orders;
    }
}
