package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.List;

/** Renders a view's current state as text for comparison. History is omitted, because a state image contains none. */
public final class ViewText {
    private ViewText() {}

    /** Describes the view, with one line per item. */
    public static List<String> of(final ExchangeView view) {
        final List<String> lines = new ArrayList<>();
        lines.add("sequence " + view.sequence());
        view.assets().forEach(asset -> lines.add(asset.toString()));
        view.assets().forEach(asset -> lines.add("withdrawals " + view.withdrawalRules(asset.assetId())));
        view.feeTiers()
                .forEach(tier -> lines.add(tier + " from " + view.fees().minVolume(tier.feeTier()) + " "
                        + view.instruments().stream()
                                .map(market -> view.fees().own(market.instrumentId(), tier.feeTier()))
                                .toList()));
        view.principals().forEach(principal -> lines.add(principal.toString()));
        view.apiKeys().forEach(key -> lines.add(key + " " + view.spendingLimits(key.apiKeyId())));
        for (final InstrumentView instrument : view.instruments()) {
            lines.add("instrument " + instrument.instrumentId() + " " + instrument.symbol() + " "
                    + instrument.baseAsset() + "/" + instrument.quoteAsset() + " tick " + instrument.tickSize()
                    + " lot " + instrument.lotSize() + " max " + instrument.maxOrderQuantity() + " band "
                    + instrument.protectionBand() + " " + instrument.status() + " last " + instrument.lastPrice()
                    + " until "
                    + instrument.statusUntil() + " collar " + instrument.collar() + " halt "
                    + instrument.haltDuration() + " auction " + instrument.auctionDuration());
            lines.add("  " + instrument.compactSymbol() + " " + instrument.listing() + " opens " + instrument.opensAt()
                    + " by auction " + instrument.openingAuctionDuration() + " minimum " + instrument.minNotional());
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                instrument
                        .resting()
                        .visit(
                                side,
                                order ->
                                        lines.add("  " + side + " " + order.orderId() + " displays " + order.displayed()
                                                + (view.encodingVersion() < EncodingVersions.GROUPS
                                                        ? ""
                                                        : " as " + order.publicId())));
            }
        }
        for (final AccountView account : view.accounts()) {
            lines.add("account " + account.account() + " " + account.status() + " tier " + account.feeTier()
                    + " limits " + account.maxOpenOrders() + " " + account.maxOrdersPerSecond());
            lines.add("  " + account.name() + " of "
                    + account.firm().map(AccountView::account).toList() + " earned " + account.earnedTier() + " volume "
                    + account.volumeBefore(TradingVolume.day(view.time()) + 1) + " " + account.protections());
            for (final BalanceView balance : account.balances()) {
                if (balance.total() != 0) {
                    lines.add("  asset " + balance.assetId() + " available " + balance.available() + " held "
                            + balance.held());
                }
            }
            lines.add("  limits " + account.limits() + " " + account.instrumentLimits() + " dead man "
                    + account.deadManTimeout() + " " + account.deadManDeadline()
                    + (account.deadManCoversFirm() ? " firm" : ""));
            account.connections()
                    .forEach(connection -> lines.add("  connection " + connection.connectionId() + " session "
                            + connection.sessionId() + " grace " + connection.gracePeriodNs() + " "
                            + connection.state() + " " + connection.deadline()));
            for (final PositionView held : account.positions()) {
                final Position position = held.position();
                if (!position.isBlank()) {
                    lines.add("  position " + held.instrumentId() + " " + position.quantity() + " cost "
                            + position.cost() + " realised " + position.realised());
                }
            }
            account.openWithdrawals()
                    .forEach(withdrawal -> lines.add("  withdrawal " + withdrawal.withdrawalId() + " of "
                            + withdrawal.amount() + " and " + withdrawal.fee() + " of asset "
                            + withdrawal.assetId() + " to " + withdrawal.address() + " of " + withdrawal.beneficiary()
                            + " "
                            + withdrawal.state() + " since " + withdrawal.requestedTime()));
            account.openOrders().forEach(order -> lines.add("  " + text(view, order)));
        }
        return lines;
    }

    private static String text(final ExchangeView view, final OrderView order) {
        return "order " + order.orderId() + " " + order.clientOrderId() + " " + order.instrumentId() + " "
                + order.side() + " " + order.orderType() + " " + order.timeInForce() + " price " + order.price()
                + " quantity " + order.quantity() + " leaves " + order.leaves() + " filled " + order.filledQuantity()
                + " notional " + order.filledNotional() + " fee " + order.fee() + " " + order.status()
                + " accepted at " + order.acceptedTime() + " " + order.selfTradePrevention() + " post "
                + order.postOnly() + " reduce " + order.reduceOnly() + " quote " + order.massQuote() + " waiting "
                + order.isWaiting() + " pending " + order.isPending() + " "
                + order.spec().flags() + " charged "
                + chargedKey(order) + " "
                + terms(view, order);
    }

    /** Omits a pair's closed leg, as an image does. */
    private static OrderSpec terms(final ExchangeView view, final OrderView order) {
        final OrderSpec terms = order.specialTerms();
        final OrderView linked = view.order(terms.linkedOrderId());
        return terms.toBuilder()
                .linkedOrderId(linked != null && linked.isOpen() ? terms.linkedOrderId() : 0)
                .build();
    }

    /** Events do not report the charged key of exits, or of levels that a mass quote leaves unchanged. */
    private static long chargedKey(final OrderView order) {
        return order.massQuote() || order.specialTerms().list().isExit(order.orderId()) ? 0 : order.chargedKey();
    }
}
