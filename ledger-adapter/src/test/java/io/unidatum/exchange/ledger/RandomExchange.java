package io.unidatum.exchange.ledger;

import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.order.SetFeeTierDecoder;
import io.unidatum.exchange.sbe.order.SetSubAccountDecoder;
import io.unidatum.exchange.sbe.order.SetVolumeTierDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmVolumeStateDecoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MakerProtectionStateDecoder;
import io.unidatum.exchange.sbe.snapshot.MarketFeesStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.PositionStateDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs random commands through the real state machine, and exposes its journal and its final state. */
public final class RandomExchange {
    private static final int SNAPSHOT_ONLY_FLAGS =
            OrderFlagsEncoder.interrupted((short) 0, true) | OrderFlagsEncoder.standby((short) 0, true);

    private final TestJournal journal = new TestJournal();
    private final RandomHistory history;

    RandomExchange(final long seed) {
        this(seed, 3);
    }

    public RandomExchange(final long seed, final int encodingVersion) {
        history = new RandomHistory(
                seed,
                encodingVersion,
                (buffer, offset, length, firstSequence, count, chainHash, position) ->
                        journal.append(buffer, offset, length));
    }

    public TestJournal journal() {
        return journal;
    }

    /** Keeps the sub-accounts and fee tiers as they were opened, so that tier 1 always pays a rebate. */
    public RandomExchange withFixedFirms() {
        history.omit(SetSubAccountDecoder.TEMPLATE_ID);
        history.omit(SetFeeTierDecoder.TEMPLATE_ID);
        history.omit(SetVolumeTierDecoder.TEMPLATE_ID);
        return this;
    }

    /** Begins the history with {@link RandomHistory#freezeMaker}. */
    RandomExchange withFrozenMaker() {
        history.freezeMaker();
        return this;
    }

    public void run(final int commands) {
        history.run(commands);
    }

    /** Returns the state machine's balances, each as {@code account|asset|available|held}. */
    public List<String> balances() {
        final BalanceStateDecoder decoder = new BalanceStateDecoder();
        return lines(BalanceStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.available() == 0 && decoder.held() == 0
                    ? null
                    : decoder.account() + "|" + decoder.assetId() + "|" + decoder.available() + "|" + decoder.held();
        });
    }

    /**
     * Returns the state machine's open orders, each as
     * {@code id|account|price|quantity|filled|notional|fee|flags|display|expiry|place}. The expiry time is in
     * microseconds, and the place is {@code book} or {@code trigger}.
     */
    List<String> openOrders() {
        final OrderStateDecoder decoder = new OrderStateDecoder();
        return lines(OrderStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.orderId() + "|" + decoder.account() + "|" + decoder.price() + "|" + decoder.quantity()
                    + "|" + (decoder.quantity() - decoder.leaves()) + "|"
                    + (decoder.makerNotional() + decoder.takerNotional()) + "|" + decoder.fee() + "|"
                    + (decoder.flags().getRaw() & ~SNAPSHOT_ONLY_FLAGS) + "|" + decoder.displayQuantity() + "|"
                    + decoder.expireTime() / 1_000
                    + "|" + (decoder.place() == OrderPlace.BOOK ? "book" : "trigger");
        });
    }

    /** Open and closed positions, {@code account|instrument|quantity|cost|realised}. */
    List<String> positions() {
        final PositionStateDecoder decoder = new PositionStateDecoder();
        return lines(PositionStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.quantity() == 0 && decoder.realised() == 0
                    ? null
                    : decoder.account() + "|" + decoder.instrumentId() + "|" + decoder.quantity() + "|" + decoder.cost()
                            + "|" + decoder.realised();
        });
    }

    /** Returns the accounts' per-instrument limits, each as {@code account|instrument|quantity|notional|position}. */
    List<String> limits() {
        final PositionStateDecoder decoder = new PositionStateDecoder();
        return lines(PositionStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.maxOrderQuantity() == 0 && decoder.maxOrderNotional() == 0 && decoder.maxPosition() == 0
                    ? null
                    : decoder.account() + "|" + decoder.instrumentId() + "|" + decoder.maxOrderQuantity() + "|"
                            + decoder.maxOrderNotional() + "|" + decoder.maxPosition();
        });
    }

    /** Instruments, {@code id|status|until (us)|largest order|band|collar|halt|auction}. */
    List<String> instruments() {
        final InstrumentStateDecoder decoder = new InstrumentStateDecoder();
        return lines(InstrumentStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.instrumentId() + "|" + decoder.statusRaw() + "|" + decoder.statusUntil() / 1_000 + "|"
                    + decoder.maxOrderQuantity() + "|" + decoder.protectionBand() + "|" + decoder.collar() + "|"
                    + decoder.haltDurationNs() + "|" + decoder.auctionDurationNs();
        });
    }

    /** Returns the instruments' listings and terms, each as {@code id|listing|opening auction|tick|lot|minimum}. */
    List<String> listings() {
        final InstrumentStateDecoder decoder = new InstrumentStateDecoder();
        return lines(InstrumentStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.instrumentId() + "|" + decoder.listingRaw() + "|" + decoder.openingAuctionNs() + "|"
                    + decoder.tickSize() + "|" + decoder.lotSize() + "|" + decoder.minNotional();
        });
    }

    /** Returns the per-instrument fee rates, each as {@code instrument|tier|maker|taker}. */
    List<String> marketFees() {
        final MarketFeesStateDecoder decoder = new MarketFeesStateDecoder();
        return lines(MarketFeesStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.instrumentId() + "|" + decoder.feeTier() + "|" + decoder.makerRate() + "|"
                    + decoder.takerRate();
        });
    }

    /** Returns the fee tiers that firms have earned by volume, each as {@code account|tier}. */
    List<String> earnedTiers() {
        final FirmVolumeStateDecoder decoder = new FirmVolumeStateDecoder();
        return lines(FirmVolumeStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.earnedTier() == FeeSchedule.NONE ? null : decoder.account() + "|" + decoder.earnedTier();
        });
    }

    /**
     * Returns the enabled maker protections, each as {@code account|instrument|quantity|window|freeze|frozen until
     * (us)}.
     */
    List<String> protections() {
        final MakerProtectionStateDecoder decoder = new MakerProtectionStateDecoder();
        return lines(MakerProtectionStateDecoder.TEMPLATE_ID, (buffer, header) -> {
            decoder.wrapAndApplyHeader(buffer, 0, header);
            return decoder.account() + "|" + decoder.instrumentId() + "|" + decoder.quantity() + "|"
                    + decoder.windowNs() + "|" + decoder.freezeNs() + "|"
                    + (decoder.frozenUntil() == Long.MAX_VALUE ? "infinity" : decoder.frozenUntil() / 1_000);
        });
    }

    private List<String> lines(final int templateId, final LineMaker maker) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final List<String> lines = new ArrayList<>();
        history.machine().takeSnapshot((buffer, offset, length) -> {
            header.wrap(buffer, offset);
            if (header.templateId() == templateId) {
                Stream.ofNullable(maker.line(new UnsafeBuffer(buffer, offset, length), header))
                        .forEach(lines::add);
            }
        });
        return lines.stream().sorted().toList();
    }

    @FunctionalInterface
    private interface LineMaker {
        String line(DirectBuffer buffer, MessageHeaderDecoder header);
    }
}
