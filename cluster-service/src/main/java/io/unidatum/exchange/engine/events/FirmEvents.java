package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.MakerProtection;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.FeeTierEarnedEncoder;
import io.unidatum.exchange.sbe.event.MakerProtectionChangedEncoder;
import io.unidatum.exchange.sbe.event.MarketFeesChangedEncoder;
import io.unidatum.exchange.sbe.event.SubAccountChangedEncoder;
import io.unidatum.exchange.sbe.event.VolumeTierChangedEncoder;

/** Writes events for sub-accounts, the fee schedule and market-maker protection. */
public final class FirmEvents {
    private final AccountRegistry accounts;
    private final AccountDetails details;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SubAccountChangedEncoder subAccount = new SubAccountChangedEncoder();
    private final VolumeTierChangedEncoder volumeTier = new VolumeTierChangedEncoder();
    private final MarketFeesChangedEncoder marketFees = new MarketFeesChangedEncoder();
    private final FeeTierEarnedEncoder tierEarned = new FeeTierEarnedEncoder();
    private final MakerProtectionChangedEncoder protectionChanged = new MakerProtectionChangedEncoder();

    public FirmEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.accounts = state.accounts;
        this.details = state.details;
        this.framer = framer;
        this.origin = origin;
    }

    public void subAccountChanged(final int account) {
        subAccount
                .wrapAndApplyHeader(framer.buffer(), next(SubAccountChangedEncoder.BLOCK_LENGTH), header)
                .account(accounts.id(account))
                .masterAccount(accounts.id(accounts.master(account)));
        origin.write(subAccount.origin());
        details.name(account)
                .write(subAccount.buffer(), subAccount.offset() + SubAccountChangedEncoder.nameEncodingOffset());
    }

    public void volumeTierChanged(final short tier, final int assetId, final long minVolume) {
        volumeTier
                .wrapAndApplyHeader(framer.buffer(), next(VolumeTierChangedEncoder.BLOCK_LENGTH), header)
                .minVolume(minVolume)
                .assetId(assetId)
                .feeTier(tier);
        origin.write(volumeTier.origin());
    }

    /** Writes a change of per-market rates. Null rates mean that the override was removed. */
    public void marketFeesChanged(final long instrumentId, final short tier, final FeeSchedule.Rates rates) {
        marketFees
                .wrapAndApplyHeader(framer.buffer(), next(MarketFeesChangedEncoder.BLOCK_LENGTH), header)
                .instrumentId(instrumentId)
                .makerRate(rates == null ? 0 : rates.maker())
                .takerRate(rates == null ? 0 : rates.taker())
                .feeTier(tier)
                .enabled(rates == null ? BooleanType.FALSE : BooleanType.TRUE);
        origin.write(marketFees.origin());
    }

    public void tierEarned(final int master, final long volume) {
        tierEarned
                .wrapAndApplyHeader(framer.buffer(), next(FeeTierEarnedEncoder.BLOCK_LENGTH), header)
                .account(accounts.id(master))
                .volume(volume)
                .feeTier((short) accounts.earnedTier(master));
    }

    public void protectionChanged(final MakerProtection protection) {
        protectionChanged
                .wrapAndApplyHeader(framer.buffer(), next(MakerProtectionChangedEncoder.BLOCK_LENGTH), header)
                .account(accounts.id(protection.account))
                .accountSequence(accounts.nextSequence(protection.account))
                .quantity(protection.quantity)
                .windowNs(protection.windowNs)
                .freezeNs(protection.freezeNs)
                .frozenUntil(protection.frozenUntil())
                .instrumentId(protection.instrument.id);
        // Another firm's order triggers the protection, and its request id must not be disclosed to the maker.
        if (protection.frozenUntil() == 0) {
            origin.write(protectionChanged.origin());
        } else {
            origin.writeNone(protectionChanged.origin());
        }
    }

    private int next(final int blockLength) {
        return framer.next(blockLength, JournalFramer.VERSION_5);
    }
}
