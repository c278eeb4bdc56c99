package io.unidatum.exchange.apitests.faults;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderContext;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * The reference state of all accounts, built from the entire journal without eviction. Tests register claims about
 * gateway responses, and each is checked when the replay reaches its sequence. Not thread safe.
 */
public final class Truth implements JournalHandler {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ExchangeView view = new ExchangeView(Long.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
    private final TreeMap<Long, List<Consumer<Truth>>> claims = new TreeMap<>();

    /** Registers an assertion to run after the command that contains the given event. */
    public void claim(final long sequence, final Consumer<Truth> claim) {
        claims.computeIfAbsent(sequence, s -> new ArrayList<>()).add(claim);
    }

    /** Reads the cluster's journal until all claims have been checked. */
    public void tryAll(final ExchangeTestCluster cluster) {
        final JournalReaderContext ctx = new JournalReaderContext();
        ctx.members = cluster.members();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        ctx.startAfter = JournalPoint.START;
        ctx.handler = this;
        try (JournalReader reader = new JournalReader(ctx)) {
            ExchangeTestCluster.await("the journal's end", () -> {
                reader.doWork();
                return claims.isEmpty();
            });
        }
    }

    /** Returns the global sequence of the last applied event. */
    public long sequence() {
        return view.sequence();
    }

    public AccountView account(final long account) {
        return view.account(account);
    }

    /** Returns the JSON that a gateway must produce for an order. */
    public ObjectNode order(final long orderId) {
        final OrderView order = view.order(orderId);
        try {
            return (ObjectNode) JSON.readTree(
                    ReadModel.record(view, order, order.account()).toJson().toString());
        } catch (final JsonProcessingException ex) {
            throw new AssertionError(ex);
        }
    }

    /** Returns the ids of all orders that match a filter, newest first, ignoring its limit. */
    public List<Long> orders(final OrderFilter filter) {
        final List<OrderView> orders = new ArrayList<>(account(filter.account()).openOrders());
        orders.addAll(account(filter.account()).closedOrders());
        return orders.stream()
                .filter(order -> filter.statuses().contains(order.status())
                        && order.orderId() < filter.before()
                        && (filter.clientOrderId() == null
                                || filter.clientOrderId().equals(order.clientOrderId())))
                .sorted(Comparator.comparingLong(OrderView::orderId).reversed())
                .map(OrderView::orderId)
                .toList();
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        view.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        view.onCommandEnd(lastSequence);
        while (!claims.isEmpty() && claims.firstKey() <= lastSequence) {
            claims.pollFirstEntry().getValue().forEach(claim -> claim.accept(this));
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        view.onFrameEnd(lastSequence, position, chainHash);
    }
}
