package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.event.SpendingChangedEncoder;
import io.unidatum.exchange.sbe.event.SpendingLimitChangedEncoder;

/** Writes events for the spending limits of API keys. */
public final class SpendingEvents implements SpendingLimitRegistry.Listener {
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SpendingLimitChangedEncoder limitChanged = new SpendingLimitChangedEncoder();
    private final SpendingChangedEncoder changed = new SpendingChangedEncoder();

    public SpendingEvents(final JournalFramer framer, final OriginWriter origin) {
        this.framer = framer;
        this.origin = origin;
    }

    /** Writes a key's new limit. A null budget means that all of its limits were removed. */
    public void limitChanged(final Account account, final long apiKeyId, final KeySpendingLimit budget) {
        limitChanged
                .wrapAndApplyHeader(framer.buffer(), next(SpendingLimitChangedEncoder.BLOCK_LENGTH), header)
                .account(account.id)
                .accountSequence(account.nextSequence())
                .apiKeyId(apiKeyId)
                .amount(budget == null ? 0 : budget.amount)
                .assetId(budget == null ? 0 : budget.asset.id)
                .period(budget == null ? SpendingPeriod.NULL_VAL : budget.period);
        origin.write(limitChanged.origin());
    }

    @Override
    public void changed(final KeySpendingLimit budget) {
        changed.wrapAndApplyHeader(framer.buffer(), next(SpendingChangedEncoder.BLOCK_LENGTH), header)
                .apiKeyId(budget.apiKeyId)
                .amount(budget.amount)
                .spent(budget.spent)
                .reserved(budget.reserved)
                .resetTime(budget.resetTime)
                .assetId(budget.asset.id)
                .period(budget.period);
    }

    private int next(final int blockLength) {
        return framer.next(blockLength, JournalFramer.VERSION_4);
    }
}
