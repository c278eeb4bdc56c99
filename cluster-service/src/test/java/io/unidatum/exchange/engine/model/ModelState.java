package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The model's entire state, with simple queries over it. */
final class ModelState {
    static final long SECOND = 1_000_000_000L;
    static final long DAY = 86_400 * SECOND;

    final Map<Integer, String> assets = new TreeMap<>();
    final Map<Integer, ModelAssets.Description> descriptions = new TreeMap<>();
    final Map<Long, ModelInstrument> instruments = new TreeMap<>();
    final Map<Long, ModelAccount> accounts = new TreeMap<>();
    final Map<Integer, int[]> feeTiers = new TreeMap<>();
    final Map<PrincipalKey, Role> roles = new LinkedHashMap<>();
    final Map<Integer, ModelWithdrawalRules> withdrawalRules = new TreeMap<>();
    /** The open and completed withdrawals, in request order. */
    final List<ModelWithdrawal> withdrawals = new ArrayList<>();

    /** The sequence of each remembered deposit id. */
    final Map<PrincipalKey, Long> deposits = new LinkedHashMap<>();
    /** All open orders, and the one being executed. */
    final List<ModelOrder> orders = new ArrayList<>();

    String clusterName = "";
    boolean initialised;
    int encodingVersion = 1;
    long time;
    long lastSequence;
    long nextOrderId = 1;
    long nextTradeId = 1;
    long nextWithdrawalId = 1;
    private long nextRank = 1;

    Stream<ModelOrder> orders(final Predicate<ModelOrder> condition) {
        return orders.stream().filter(condition).sorted(Comparator.comparingLong(o -> o.id));
    }

    long nextRank() {
        return nextRank++;
    }

    BigInteger held(final ModelAccount account, final int asset) {
        BigInteger held = BigInteger.ZERO;
        for (final ModelOrder order : orders) {
            if (order.account == account && order.heldAsset() == asset) {
                held = held.add(order.hold());
            }
        }
        for (final ModelWithdrawal withdrawal : withdrawals) {
            if (withdrawal.account == account && withdrawal.asset == asset) {
                held = held.add(withdrawal.hold());
            }
        }
        return held;
    }

    BigInteger available(final ModelAccount account, final int asset) {
        return account.total(asset).subtract(held(account, asset));
    }

    BigInteger supply(final int asset) {
        return accounts.values().stream().map(a -> a.total(asset)).reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Returns the orders on one side of a book in price-time priority. */
    List<ModelOrder> book(final ModelInstrument instrument, final Side side) {
        final Comparator<ModelOrder> byPrice = Comparator.comparingLong(o -> side == Side.BUY ? -o.price : o.price);
        return orders.stream()
                .filter(o -> o.rests() && o.instrument == instrument && o.side == side)
                .sorted(byPrice.thenComparingLong(o -> o.rank))
                .toList();
    }

    /** Returns the bids and then the asks of a book, each in price-time priority. */
    List<ModelOrder> resting(final ModelInstrument instrument) {
        return Stream.concat(book(instrument, Side.BUY).stream(), book(instrument, Side.SELL).stream())
                .toList();
    }

    /** The order that trades next; null if the side is empty. */
    ModelOrder best(final ModelInstrument instrument, final Side side) {
        return book(instrument, side).stream().findFirst().orElse(null);
    }

    boolean isCrossed(final ModelInstrument instrument) {
        final ModelOrder bid = best(instrument, Side.BUY);
        final ModelOrder ask = best(instrument, Side.SELL);
        return bid != null && ask != null && bid.price >= ask.price;
    }

    /** Returns the triggered orders in execution order. */
    List<ModelOrder> triggered(final ModelInstrument instrument) {
        return orders.stream()
                .filter(o -> o.place == OrderPlace.TRIGGERED && o.instrument == instrument)
                .sorted(Comparator.comparingLong(o -> o.rank))
                .toList();
    }

    List<ModelOrder> standby(final ModelInstrument instrument) {
        return orders(o -> o.place == OrderPlace.STANDBY && o.instrument == instrument)
                .toList();
    }

    /** Whether the exchange awaits its first SetEncodingVersion. Until then, only that and Genesis are modelled. */
    boolean isOpening() {
        return encodingVersion == 1;
    }

    boolean isStopLoss(final ModelOrder order) {
        return order.isStop() && (order.isShrinking() || order.isExit());
    }

    boolean isLastingStop(final ModelOrder order) {
        return encodingVersion >= 14 ? order.isStop() : isStopLoss(order);
    }

    ModelOrder findOpen(final ModelAccount account, final long id, final String clientOrderId) {
        return orders.stream()
                .filter(o -> o.account == account)
                .filter(o -> id != 0 ? o.id == id : !clientOrderId.isEmpty() && o.clientOrderId.equals(clientOrderId))
                .findFirst()
                .orElse(null);
    }

    /** Decodes the self-trade prevention mode of a command. */
    SelfTradePrevention prevention(final short code) {
        return code == 0 ? SelfTradePrevention.NULL_VAL : SelfTradePrevention.get(code);
    }

    static Side opposite(final Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    /** Whether a price is at a limit price or better. */
    static boolean isWithin(final Side side, final long price, final long limit) {
        return side == Side.BUY ? price <= limit : price >= limit;
    }

    /** Returns the setting after a command, which omits it by the null value. */
    long setting(final long given, final long nullValue, final long present) {
        return encodingVersion >= 14 && given == nullValue ? present : given;
    }

    <E extends Enum<E>> E setting(final E given, final E present) {
        return encodingVersion >= 14 && given.name().equals("NULL_VAL") ? present : given;
    }
}
