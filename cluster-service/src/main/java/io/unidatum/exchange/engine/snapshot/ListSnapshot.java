package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.AccountOrderLists;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.ListedOrderStateEncoder;
import java.util.ArrayList;
import java.util.List;

/** Writes and restores the list membership of open orders. */
final class ListSnapshot {
    private final ExchangeState state;

    ListSnapshot(final ExchangeState state) {
        this.state = state;
    }

    /** The open orders of lists, by account and id. */
    static List<Integer> orders(final ExchangeState state, final int[] accounts) {
        final AccountOrderLists accountOrders = state.accountOrders;
        final List<Integer> listed = new ArrayList<>();
        for (final int account : accounts) {
            for (int order = accountOrders.first(account); order != NO_ORDER; order = accountOrders.next(order)) {
                if (state.lists.contains(order)) {
                    listed.add(order);
                }
            }
        }
        return listed;
    }

    static void write(final ExchangeState state, final SnapshotOutput output, final int order) {
        final ListedOrderStateEncoder encoder = new ListedOrderStateEncoder()
                .wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(state.orders.id(order))
                .listId(state.lists.listId(order))
                .promisedQuantity(state.orders.instrument(order).quantity(state.lists.promisedLots(order)))
                .listType(state.lists.type(order))
                .listSize((short) state.lists.size(order))
                .exemptKey(state.lists.exemptKey(order));
        state.lists
                .clientListId(order, new ClientOrderId())
                .write(output.buffer(), encoder.offset() + ListedOrderStateEncoder.clientListIdEncodingOffset());
        output.emit(
                output.version() < SnapshotWriter.WITH_LASTING_STOPS
                        ? ListedOrderStateEncoder.exemptKeyEncodingOffset()
                        : ListedOrderStateEncoder.BLOCK_LENGTH);
    }

    void read(final ListedOrderStateDecoder decoder) {
        final int order = state.openOrders.get(decoder.orderId());
        SnapshotReader.check(order != NO_ORDER, "a list has an unknown order");
        final ClientOrderId clientListId = new ClientOrderId()
                .read(decoder.buffer(), decoder.offset() + ListedOrderStateDecoder.clientListIdEncodingOffset());
        state.lists.enlist(order, decoder.listType(), decoder.listSize(), clientListId);
        state.lists.listId(order, decoder.listId());
        state.lists.exemptKey(
                order,
                decoder.actingVersion() < ListedOrderStateDecoder.exemptKeySinceVersion() ? 0 : decoder.exemptKey());
        state.lists.promisedLots(order, state.orders.instrument(order).lots(decoder.promisedQuantity()));

        // An open entry is always linked to its exit, because the command that unlinks it also cancels it.
        final int entry = state.openOrders.get(state.lists.listId(order));
        if (state.lists.isExit(order) && !state.terms.isSecondLeg(order) && entry != NO_ORDER) {
            SnapshotReader.check(state.lists.contains(entry), "an exit's entry is in no list");
            state.lists.exit(entry, order);
            state.lists.entry(order, entry);
        }
    }
}
