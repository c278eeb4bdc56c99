package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.SpendingLimitRegistry;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.event.SpendingChangedEncoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedEncoder;

/** Writes events for the spending limits of API keys. */
public final class SpendingEvents implements SpendingLimitRegistry.Listener {
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SpendingLimitChangedEncoder limitChanged = new SpendingLimitChangedEncoder();
    private final SpendingChangedEncoder changed = new SpendingChangedEncoder();

    public SpendingEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.accounts = state.accounts;
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a key's new limit. Null means that all of its limits were removed. */
    public void limitChanged(final int account, final long apiKeyId, final KeySpendingLimit limit) {
        limitChanged
                .wrapAndApplyHeader(framer.buffer(), next(SpendingLimitChangedEncoder.BLOCK_LENGTH), header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .apiKeyId(apiKeyId)
                .amount(limit == null ? 0 : limit.amount())
                .assetId(limit == null ? 0 : limit.asset.id)
                .period(limit == null ? SpendingPeriod.NULL_VAL : limit.period());
        origin.write(limitChanged.origin());
    }

    @Override
    public void changed(final KeySpendingLimit limit) {
        changed.wrapAndApplyHeader(framer.buffer(), next(SpendingChangedEncoder.BLOCK_LENGTH), header)
                .apiKeyId(limit.apiKeyId)
                .amount(limit.amount())
                .spent(limit.spent())
                .reserved(limit.reserved())
                .resetTime(limit.resetTime())
                .assetId(limit.asset.id)
                .period(limit.period());
    }

    private int next(final int blockLength) {
        return framer.next(blockLength, JournalFramer.VERSION_4);
    }
}
