package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestOutcome;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Aeron runs a service's background work whenever the service waits for its journal, which can happen at any command of
 * a batch. This test forces that work before each frame that the batch writes.
 */
@Timeout(120)
class ServicePositionTest {
    private static final long ONE = 100_000_000L;
    private static final int BUFFER_ARGUMENT = 2;
    private static final int OFFSET_ARGUMENT = 3;
    private static final int HEADER_ARGUMENT = 5;

    private final Queue<ServiceFacts> samples = new ConcurrentLinkedQueue<>();
    private volatile ExchangeNode sampledNode;
    private volatile long batchPosition;
    private long nowNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

    @Test
    void shouldNotReportABatchAsExecutedBeforeItsLastCommand() {
        try (ExchangeTestCluster cluster =
                ExchangeTestCluster.launch(1, ctx -> ctx.service = parts -> sampled(new ExchangeService(parts)))) {
            cluster.bootstrap(1);
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                sampledNode = cluster.node(0);
                final TestOutcome first = ExchangeTestCluster.accept(gateway, batchOfTwoOrders());

                assertThat(samples)
                        .filteredOn(facts -> facts.lastSequence() == first.lastSequence())
                        .extracting(ServiceFacts::servicePosition)
                        .isNotEmpty()
                        .allMatch(position -> position < batchPosition, "before the batch's end at " + batchPosition);
            }
        }
    }

    /** The session waits for the outcome of the first order. */
    private static TestCommands.Command batchOfTwoOrders() {
        final TestCommands.Command first = TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.BUY, ONE, ONE);
        final TestCommands.Command second = TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.BUY, ONE, ONE);
        final int orderLength = first.buffer().capacity();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final CommandEncoder envelope = new CommandEncoder(buffer, 0).newRequestId();
        envelope.batch().count((short) 2);
        buffer.putBytes(envelope.length(), first.buffer(), 0, orderLength);
        buffer.putBytes(envelope.length() + orderLength, second.buffer(), 0, orderLength);
        final UnsafeBuffer batch = new UnsafeBuffer(buffer, 0, envelope.length() + 2 * orderLength);
        return new TestCommands.Command(batch, first.requestIdHigh(), first.requestIdLow());
    }

    private ClusteredService sampled(final ClusteredService service) {
        return intercept(ClusteredService.class, service, (method, arguments) -> {
            if (sampledNode != null && method.equals("onSessionMessage")) {
                final DirectBuffer buffer = (DirectBuffer) arguments[BUFFER_ARGUMENT];
                final int offset = (int) arguments[OFFSET_ARGUMENT];
                final int templateId =
                        new MessageHeaderDecoder().wrap(buffer, offset).templateId();
                if (templateId == BatchDecoder.TEMPLATE_ID && batchPosition == 0) {
                    batchPosition = ((Header) arguments[HEADER_ARGUMENT]).position();
                    beforeEachFrame(service, () -> sample(service));
                }
            }
        });
    }

    /** Wraps the service's journal, because real back pressure cannot be timed to fall between two commands. */
    private static void beforeEachFrame(final ClusteredService service, final Runnable action) {
        try {
            final Object reporter = field(service, "progress").get(service);
            final Field journal = field(reporter, "journal");
            final JournalSink writer = (JournalSink) journal.get(reporter);
            journal.set(reporter, intercept(JournalSink.class, writer, (method, arguments) -> action.run()));
        } catch (final ReflectiveOperationException ex) {
            throw new AssertionError(ex);
        }
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private void sample(final ClusteredService service) {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        service.doBackgroundWork(nowNs);
        samples.add(sampledNode.facts());
    }

    private static <T> T intercept(final Class<T> type, final T target, final BiConsumer<String, Object[]> before) {
        final InvocationHandler handler = (proxy, method, arguments) -> {
            before.accept(method.getName(), arguments);
            try {
                return method.invoke(target, arguments);
            } catch (final InvocationTargetException ex) {
                throw ex.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
