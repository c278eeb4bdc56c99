package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountOrderLists;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.ListPart;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Writes and restores the list membership of open orders. */
final class ListSnapshot {
    private final ListedOrderStateDecoder decoder = new ListedOrderStateDecoder();
    private final ExchangeState state;

    ListSnapshot(final ExchangeState state) {
        this.state = state;
    }

    /** The open orders of lists, by account and id. */
    static List<EngineOrder> orders(final List<Account> accounts, final AccountOrderLists accountOrders) {
        final List<EngineOrder> listed = new ArrayList<>();
        for (final Account account : accounts) {
            for (EngineOrder order = accountOrders.first(account); order != null; order = accountOrders.next(order)) {
                if (order.list != null) {
                    listed.add(order);
                }
            }
        }
        return listed;
    }

    static void write(final SnapshotOutput output, final EngineOrder order) {
        final ListPart part = order.list;
        final ListedOrderStateEncoder encoder = new ListedOrderStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(order.id)
                .listId(part.listId)
                .promisedQuantity(order.instrument.quantity(part.promisedLots))
                .listType(part.type)
                .listSize((short) part.size)
                .exemptKey(part.exemptKey);
        part.clientListId.write(
                output.buffer(), encoder.offset() + ListedOrderStateEncoder.clientListIdEncodingOffset());
        output.emit(
                output.version() < SnapshotWriter.WITH_LASTING_STOPS
                        ? ListedOrderStateEncoder.exemptKeyEncodingOffset()
                        : ListedOrderStateEncoder.BLOCK_LENGTH);
    }

    void read(final DirectBuffer buffer, final int block, final int blockLength, final int version) {
        decoder.wrap(buffer, block, blockLength, version);
        final EngineOrder order = state.openOrders.get(decoder.orderId());
        SnapshotReader.check(order != null, "a list has an unknown order");
        final ListPart part = state.orderPool.enlist(order, decoder.listType(), decoder.listSize());
        part.listId = decoder.listId();
        part.exemptKey = version < ListedOrderStateDecoder.exemptKeySinceVersion() ? 0 : decoder.exemptKey();
        part.promisedLots = order.instrument.lots(decoder.promisedQuantity());
        part.clientListId.read(buffer, block + ListedOrderStateDecoder.clientListIdEncodingOffset());
        // An open entry is always linked to its exit, because the command that unlinks it also cancels it.
        final EngineOrder entry = state.openOrders.get(part.listId);
        if (order.isExit() && !order.isSecondLeg() && entry != null) {
            SnapshotReader.check(entry.list != null, "an exit's entry is in no list");
            entry.list.exit = order;
            part.entry = entry;
        }
    }
}
