package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.SeenBalance;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.history.SeenTrade;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalEvent.Half;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A minimal model exchange that fills, cancels and amends orders. It has one instrument, one price and no fees. */
final class SmallMarket {
    static final long PRICE = 100_000_000;
    private static final long FUNDS = 1_000_000;
    private static final int LAG = 20;
    private static final int DEC = 1;
    private static final int USD = 2;

    private final List<JournaledCommand> commands = new ArrayList<>();
    private final Map<Long, Order> orders = new LinkedHashMap<>();
    private final Map<Long, List<Order>> byAccount = new TreeMap<>();
    private final Set<Order> book = new LinkedHashSet<>();
    private final Map<Long, NavigableMap<Long, long[]>> funds = new TreeMap<>();
    private List<JournalEvent> events = new ArrayList<>();
    private long sequence;
    private long lastTrade;
    private String requestId = "";

    SmallMarket(final int firstAccount, final int accounts) {
        events.add(new JournalEvent.AssetCreated(++sequence, DEC, "DEC"));
        events.add(new JournalEvent.AssetCreated(++sequence, USD, "USD"));
        events.add(new JournalEvent.InstrumentCreated(++sequence, 1, DEC, USD, "DEC/USD"));
        for (long account = firstAccount; account < firstAccount + accounts; account++) {
            funds.put(account, new TreeMap<>(Map.of(0L, new long[4])));
            change(account, FUNDS, 0, FUNDS, 0);
            events.add(new JournalEvent.BalanceSet(++sequence, "", account, DEC, FUNDS, FUNDS, 0));
            events.add(new JournalEvent.BalanceSet(++sequence, "", account, USD, FUNDS, FUNDS, 0));
            change(account, 0, 0, 0, 0);
        }
        end();
    }

    record Result(String reject, long firstSequence, SeenOrder order, List<SeenTrade> trades) {}

    Journal journal() {
        return new Journal(commands, "");
    }

    long lastSequence() {
        return sequence;
    }

    List<Long> ordersOf(final long account) {
        return byAccount.getOrDefault(account, List.of()).stream()
                .map(order -> order.id)
                .toList();
    }

    /** Returns the last sequence of a random recent command, no lower than {@code atLeast}. */
    long boundary(final long atLeast, final Random random) {
        final List<Long> ends = new ArrayList<>();
        for (int i = commands.size() - 1;
                i >= 0 && commands.get(i).lastSequence() >= atLeast && ends.size() < LAG;
                i--) {
            ends.add(commands.get(i).lastSequence());
        }
        return ends.get(random.nextInt(ends.size()));
    }

    RecordedResponse orderAt(final long orderId, final long view) {
        final var entry = orders.get(orderId).history.floorEntry(view);
        return entry == null
                ? RecordedResponse.orders(0, List.of())
                : RecordedResponse.orders(entry.getKey(), List.of(entry.getValue()));
    }

    List<SeenOrder> openAt(final long account, final long view) {
        return byAccount.getOrDefault(account, List.of()).stream()
                .map(order -> order.history.floorEntry(view))
                .filter(entry -> entry != null && entry.getValue().isOpen())
                .map(Map.Entry::getValue)
                .toList();
    }

    List<SeenBalance> balancesAt(final long account, final long view) {
        final long[] at = funds.get(account).floorEntry(view).getValue();
        return List.of(new SeenBalance("DEC", at[0], at[1]), new SeenBalance("USD", at[2], at[3]));
    }

    Result execute(final long account, final RecordedRequest request) {
        requestId = request.requestId();
        final long first = sequence + 1;
        final List<SeenTrade> trades = new ArrayList<>();
        final Order order;
        if (request.kind() == Kind.NEW) {
            if (byAccount.getOrDefault(account, List.of()).stream()
                    .anyMatch(other -> other.isOpen() && other.name.equals(request.clientOrderId()))) {
                return new Result("409 DUPLICATE_CLIENT_ORDER_ID", 0, null, List.of());
            }
            order = place(account, request, trades);
        } else {
            order = orders.get(request.orderId());
            if (!order.isOpen()) {
                return new Result("409 ORDER_CLOSED", 0, null, List.of());
            }
            if (request.kind() == Kind.CANCEL) {
                cancel(order);
            } else if (request.quantity() <= order.filled) {
                return new Result("422 QUANTITY_BELOW_FILLED", 0, null, List.of());
            } else if (request.quantity() == order.filled + order.leaves) {
                return new Result("400 NOTHING_TO_AMEND", 0, null, List.of());
            } else {
                amend(order, request.quantity());
            }
        }
        end();
        return new Result(null, first, order.seen(), trades);
    }

    private Order place(final long account, final RecordedRequest request, final List<SeenTrade> trades) {
        final Order order = new Order(orders.size() + 1L, account, request);
        orders.put(order.id, order);
        byAccount.computeIfAbsent(account, key -> new ArrayList<>()).add(order);
        hold(order, order.leaves);
        sequence++;
        final long[] now = balance(account);
        events.add(new JournalEvent.Accepted(
                sequence,
                requestId,
                order.id,
                account,
                order.name,
                1,
                order.isBuy,
                PRICE,
                order.leaves,
                order.isBuy ? now[2] : now[0],
                order.isBuy ? now[3] : now[1]));
        order.note();
        boolean isStopped = request.timeInForce().equals("IOC");
        for (final Iterator<Order> makers = book.iterator(); makers.hasNext() && order.leaves > 0; ) {
            final Order maker = makers.next();
            if (maker.isBuy == order.isBuy) {
                continue;
            }
            if (maker.account == account) {
                isStopped = true;
                break;
            }
            trade(maker, order, trades);
            if (maker.leaves == 0) {
                makers.remove();
            }
        }
        if (order.leaves > 0 && isStopped) {
            cancel(order);
        } else if (order.leaves > 0) {
            book.add(order);
        }
        return order;
    }

    private void trade(final Order maker, final Order taker, final List<SeenTrade> trades) {
        final long quantity = Math.min(maker.leaves, taker.leaves);
        for (final Order order : List.of(maker, taker)) {
            order.leaves -= quantity;
            order.filled += quantity;
            // A fill converts a buyer's held USD to available DEC, and a seller's held DEC to available USD.
            change(
                    order.account,
                    order.isBuy ? quantity : 0,
                    order.isBuy ? 0 : -quantity,
                    order.isBuy ? 0 : quantity,
                    order.isBuy ? -quantity : 0);
            order.status = order.leaves == 0 ? "filled" : "partially_filled";
        }
        sequence++;
        final long tradeId = ++lastTrade;
        events.add(new JournalEvent.Traded(sequence, tradeId, 1, PRICE, quantity, half(maker), half(taker)));
        maker.note();
        taker.note();
        noteFunds(maker.account);
        noteFunds(taker.account);
        trades.add(new SeenTrade(tradeId, PRICE, quantity));
    }

    private Half half(final Order order) {
        final long[] now = balance(order.account);
        return new Half(order.id, order.account, order.leaves, 0, now[0], now[1], now[2], now[3]);
    }

    private void cancel(final Order order) {
        final long quantity = order.leaves;
        hold(order, -quantity);
        book.remove(order);
        order.leaves = 0;
        order.status = "cancelled";
        sequence++;
        final long[] now = balance(order.account);
        events.add(new JournalEvent.Cancelled(
                sequence,
                requestId,
                order.id,
                order.account,
                quantity,
                false,
                order.isBuy ? now[2] : now[0],
                order.isBuy ? now[3] : now[1]));
        order.note();
    }

    private void amend(final Order order, final long quantity) {
        final long leaves = quantity - order.filled;
        hold(order, leaves - order.leaves);
        if (leaves > order.leaves) {
            book.remove(order);
            book.add(order);
        }
        order.leaves = leaves;
        sequence++;
        final long[] now = balance(order.account);
        events.add(new JournalEvent.Amended(
                sequence,
                requestId,
                order.id,
                order.account,
                PRICE,
                leaves,
                quantity,
                order.isBuy ? now[2] : now[0],
                order.isBuy ? now[3] : now[1]));
        order.note();
    }

    private void hold(final Order order, final long quantity) {
        change(
                order.account,
                order.isBuy ? 0 : -quantity,
                order.isBuy ? 0 : quantity,
                order.isBuy ? -quantity : 0,
                order.isBuy ? quantity : 0);
    }

    /** Records a balance change at the next event's sequence. */
    private void change(final long account, final long dec, final long decHeld, final long usd, final long usdHeld) {
        final long[] now = balance(account).clone();
        now[0] += dec;
        now[1] += decHeld;
        now[2] += usd;
        now[3] += usdHeld;
        funds.get(account).put(sequence + 1, now);
    }

    private void noteFunds(final long account) {
        funds.get(account).put(sequence, balance(account));
    }

    private long[] balance(final long account) {
        return funds.get(account).lastEntry().getValue();
    }

    private void end() {
        commands.add(new JournaledCommand(requestId, List.copyOf(events)));
        events = new ArrayList<>();
        requestId = "";
    }

    private final class Order {
        private final long id;
        private final long account;
        private final String name;
        private final boolean isBuy;
        private final NavigableMap<Long, SeenOrder> history = new TreeMap<>();
        private long leaves;
        private long filled;
        private String status = "new";

        private Order(final long id, final long account, final RecordedRequest request) {
            this.id = id;
            this.account = account;
            name = request.clientOrderId();
            isBuy = request.side().equals("buy");
            leaves = request.quantity();
        }

        private boolean isOpen() {
            return leaves > 0;
        }

        private SeenOrder seen() {
            return new SeenOrder(id, status, filled, leaves);
        }

        private void note() {
            history.put(sequence, seen());
        }
    }
}
