package io.unidatum.exchange.drills.journal;

import io.unidatum.exchange.drills.journal.JournalEvent.Half;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Rebuilds orders and balances from a journal and collects any inconsistencies. Replay must start at the first event.
 * Not thread safe.
 */
public final class JournalReplay {
    private static final long FEE_ACCOUNT = 1;
    private static final long HOUSE_ACCOUNT = 2;

    private final Map<Long, ReplayedOrder> orders = new HashMap<>();
    private final Map<Long, Map<Long, ReplayedOrder>> openByAccount = new HashMap<>();
    private final Map<Long, Map<Integer, Balance>> balances = new HashMap<>();
    private final Map<Integer, String> assets = new HashMap<>();
    private final Map<Long, JournalEvent.InstrumentCreated> instruments = new HashMap<>();
    private final Set<Long> trades = new HashSet<>();
    private final Map<Integer, Long> outside = new TreeMap<>();
    private final Map<Integer, Long> inside = new TreeMap<>();
    private final List<Contradiction> contradictions = new ArrayList<>();

    /** Applies the next event. */
    public void apply(final JournalEvent event) {
        if (event instanceof JournalEvent.Accepted accepted) {
            accept(accepted);
        } else if (event instanceof JournalEvent.Traded trade) {
            trade(trade);
        } else if (event instanceof JournalEvent.Cancelled cancelled) {
            final ReplayedOrder order = require(cancelled.orderId(), cancelled.sequence(), "was cancelled");
            if (order != null) {
                hold(order, cancelled.available(), cancelled.held());
                end(order, cancelled.sequence(), cancelled.isExpired() ? "expired" : "cancelled");
            }
        } else if (event instanceof JournalEvent.Amended amended) {
            final ReplayedOrder order = require(amended.orderId(), amended.sequence(), "was amended");
            if (order != null) {
                hold(order, amended.available(), amended.held());
                order.change(amended.sequence(), amended.price(), amended.quantity(), amended.leaves());
            }
        } else if (event instanceof JournalEvent.Reduced reduced) {
            final ReplayedOrder order = require(reduced.orderId(), reduced.sequence(), "was reduced");
            if (order != null) {
                hold(order, reduced.available(), reduced.held());
                order.change(
                        reduced.sequence(), order.price(), order.quantity() - reduced.quantity(), reduced.leaves());
            }
        } else if (event instanceof JournalEvent.Triggered triggered) {
            final ReplayedOrder order = require(triggered.orderId(), triggered.sequence(), "was triggered");
            if (order != null) {
                hold(order, triggered.available(), triggered.held());
                order.change(triggered.sequence(), triggered.price(), order.quantity(), order.leaves());
            }
        } else if (event instanceof JournalEvent.BalanceSet set) {
            outside.merge(set.assetId(), set.change(), Math::addExact);
            set(set.account(), set.assetId(), set.available(), set.held());
        } else if (event instanceof JournalEvent.WithdrawalEnded ended) {
            outside.merge(ended.assetId(), -ended.left(), Math::addExact);
            set(ended.account(), ended.assetId(), ended.available(), ended.held());
            if (ended.left() != 0) {
                set(HOUSE_ACCOUNT, ended.assetId(), ended.houseAvailable(), ended.houseHeld());
            }
        } else if (event instanceof JournalEvent.AssetCreated asset) {
            assets.put(asset.assetId(), asset.name());
        } else if (event instanceof JournalEvent.InstrumentCreated instrument) {
            instruments.put(instrument.instrumentId(), instrument);
        }
    }

    /** An order by its id; null if it was never accepted. */
    public ReplayedOrder order(final long orderId) {
        return orders.get(orderId);
    }

    /** A live view of all orders that were ever accepted, by id. */
    public Map<Long, ReplayedOrder> orders() {
        return orders;
    }

    /** A live view of an account's open orders, by id. */
    public Map<Long, ReplayedOrder> open(final long account) {
        return openByAccount.getOrDefault(account, Map.of());
    }

    /** Returns a copy of an account's non-zero balances by asset name. */
    public Map<String, Balance> balances(final long account) {
        final Map<String, Balance> named = new TreeMap<>();
        balances.getOrDefault(account, Map.of()).forEach((asset, balance) -> {
            if (balance.available() != 0 || balance.held() != 0) {
                named.put(assets.getOrDefault(asset, "asset " + asset), balance);
            }
        });
        return named;
    }

    /** An instrument's symbol; empty if the instrument is unknown. */
    public String symbol(final long instrumentId) {
        final JournalEvent.InstrumentCreated instrument = instruments.get(instrumentId);
        return instrument == null ? "" : instrument.symbol();
    }

    /** A live view of the contradictions found so far. */
    public List<Contradiction> contradictions() {
        return contradictions;
    }

    /** Checks that each asset's balances sum to its net inflow, and returns one line per asset that fails. */
    public List<String> imbalances() {
        final List<String> wrong = new ArrayList<>();
        inside.forEach((asset, sum) -> {
            final long expected = outside.getOrDefault(asset, 0L);
            if (sum != expected) {
                wrong.add("all balances of " + assets.getOrDefault(asset, "asset " + asset) + " sum to " + sum
                        + ", but the net inflow is " + expected);
            }
        });
        return wrong;
    }

    private void accept(final JournalEvent.Accepted accepted) {
        final ReplayedOrder order = new ReplayedOrder(accepted);
        if (orders.putIfAbsent(accepted.orderId(), order) != null) {
            contradict(
                    Contradiction.Kind.DOUBLED,
                    "order " + accepted.orderId() + " was accepted twice, again at sequence " + accepted.sequence());
            return;
        }
        openByAccount
                .computeIfAbsent(accepted.account(), key -> new HashMap<>())
                .put(accepted.orderId(), order);
        hold(order, accepted.available(), accepted.held());
    }

    private void trade(final JournalEvent.Traded trade) {
        if (!trades.add(trade.tradeId())) {
            contradict(
                    Contradiction.Kind.DOUBLED,
                    "trade " + trade.tradeId() + " happened twice, again at sequence " + trade.sequence());
        }
        fill(trade, trade.maker());
        fill(trade, trade.taker());
        final JournalEvent.InstrumentCreated instrument = instruments.get(trade.instrumentId());
        if (instrument != null) {
            set(trade.maker(), instrument);
            set(trade.taker(), instrument);
            add(
                    FEE_ACCOUNT,
                    instrument.quoteAsset(),
                    trade.maker().fee() + trade.taker().fee());
        }
    }

    private void fill(final JournalEvent.Traded trade, final Half half) {
        final ReplayedOrder order = require(half.orderId(), trade.sequence(), "traded (trade " + trade.tradeId() + ")");
        if (order == null) {
            return;
        }
        if (order.leaves() - trade.quantity() != half.leaves()) {
            contradict(
                    Contradiction.Kind.WRONG,
                    "order " + half.orderId() + " had " + order.leaves() + " open, traded " + trade.quantity()
                            + " at sequence " + trade.sequence() + " and has " + half.leaves());
        }
        order.fill(trade.sequence(), trade.quantity(), half.leaves());
        if (!order.isOpen()) {
            open(half.account()).remove(half.orderId());
        }
    }

    private ReplayedOrder require(final long orderId, final long sequence, final String what) {
        final ReplayedOrder order = orders.get(orderId);
        if (order == null || !order.isOpen()) {
            contradict(
                    order == null ? Contradiction.Kind.WRONG : Contradiction.Kind.RESURRECTED,
                    "order " + orderId + " " + what + " at sequence " + sequence
                            + (order == null
                                    ? ", but was never accepted"
                                    : ", but had been " + order.status() + " at sequence " + order.closedAt()));
            return null;
        }
        return order;
    }

    private void end(final ReplayedOrder order, final long sequence, final String status) {
        order.close(sequence, status);
        open(order.accepted().account()).remove(order.accepted().orderId());
    }

    private void hold(final ReplayedOrder order, final long available, final long held) {
        final JournalEvent.InstrumentCreated instrument =
                instruments.get(order.accepted().instrumentId());
        if (instrument != null) {
            final int asset = order.accepted().isBuy() ? instrument.quoteAsset() : instrument.baseAsset();
            set(order.accepted().account(), asset, available, held);
        }
    }

    private void set(final Half half, final JournalEvent.InstrumentCreated instrument) {
        set(half.account(), instrument.baseAsset(), half.baseAvailable(), half.baseHeld());
        set(half.account(), instrument.quoteAsset(), half.quoteAvailable(), half.quoteHeld());
    }

    private void add(final long account, final int asset, final long amount) {
        final Balance old = balances.getOrDefault(account, Map.of()).getOrDefault(asset, Balance.NOTHING);
        set(account, asset, old.available() + amount, old.held());
    }

    private void set(final long account, final int asset, final long available, final long held) {
        final Balance balance = new Balance(available, held);
        final Balance old =
                balances.computeIfAbsent(account, key -> new HashMap<>()).put(asset, balance);
        final long before = old == null ? 0 : old.total();
        inside.merge(asset, balance.total() - before, Long::sum);
    }

    private void contradict(final Contradiction.Kind kind, final String text) {
        contradictions.add(new Contradiction(kind, text));
    }
}
