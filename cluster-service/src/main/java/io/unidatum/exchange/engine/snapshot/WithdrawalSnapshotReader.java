package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.funds.WithdrawalDays;
import io.unidatum.exchange.engine.state.funds.WithdrawalRules;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.OpenWithdrawalStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalCounterStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalDayStateDecoder;
import io.unidatum.exchange.sbe.snapshot.WithdrawalRulesStateDecoder;
import org.agrona.DirectBuffer;

/** Restores withdrawals and their rules. */
final class WithdrawalSnapshotReader {
    private final WithdrawalRulesStateDecoder rules = new WithdrawalRulesStateDecoder();
    private final WithdrawalCounterStateDecoder counter = new WithdrawalCounterStateDecoder();
    private final OpenWithdrawalStateDecoder open = new OpenWithdrawalStateDecoder();
    private final WithdrawalDayStateDecoder day = new WithdrawalDayStateDecoder();
    private final ExchangeState state;

    WithdrawalSnapshotReader(final ExchangeState state) {
        this.state = state;
    }

    /** Returns a message's minimum block length, or 0 if this reader does not handle it. */
    int blockLength(final int templateId) {
        return switch (templateId) {
            case WithdrawalRulesStateDecoder.TEMPLATE_ID -> WithdrawalRulesStateDecoder.BLOCK_LENGTH;
            case WithdrawalCounterStateDecoder.TEMPLATE_ID -> WithdrawalCounterStateDecoder.BLOCK_LENGTH;
            case OpenWithdrawalStateDecoder.TEMPLATE_ID -> OpenWithdrawalStateDecoder.beneficiaryEncodingOffset();
            case WithdrawalDayStateDecoder.TEMPLATE_ID -> WithdrawalDayStateDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }

    void read(
            final int templateId,
            final DirectBuffer buffer,
            final int block,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case WithdrawalRulesStateDecoder.TEMPLATE_ID -> {
                rules.wrap(buffer, block, blockLength, version);
                state.withdrawals.rules(
                        asset(rules.assetId()),
                        new WithdrawalRules(
                                rules.fee(), rules.minimum(), rules.dailyLimit(), rules.enabled() == BooleanType.TRUE));
            }
            case WithdrawalCounterStateDecoder.TEMPLATE_ID -> {
                counter.wrap(buffer, block, blockLength, version);
                state.withdrawals.nextId(counter.nextWithdrawalId());
            }
            case OpenWithdrawalStateDecoder.TEMPLATE_ID -> {
                open.wrap(buffer, block, blockLength, version);
                readOpen(buffer);
            }
            default -> {
                day.wrap(buffer, block, blockLength, version);
                check(day.day() == WithdrawalDays.dayOf(state.time()), "a day's withdrawals belong to another day");
                account(day.account());
                asset(day.assetId());
                state.withdrawals.days.set(day.account(), day.assetId(), day.amount(), state.time());
            }
        }
    }

    private void readOpen(final DirectBuffer buffer) {
        check(
                open.withdrawalId() < state.withdrawals.nextId() && state.withdrawals.get(open.withdrawalId()) == null,
                "a withdrawal's id is out of range or not unique");
        final FixedText address =
                new FixedText().read(buffer, open.offset() + OpenWithdrawalStateDecoder.addressEncodingOffset());
        state.withdrawals.add(new Withdrawal(
                open.withdrawalId(),
                account(open.account()),
                asset(open.assetId()),
                open.amount(),
                open.fee(),
                open.time(),
                address,
                open.beneficiary()));
    }

    private int account(final long id) {
        final int account = state.accounts.get(id);
        check(account != NO_ACCOUNT, "a withdrawal belongs to an unknown account");
        return account;
    }

    private Asset asset(final int id) {
        final Asset asset = state.assets.get(id);
        check(asset != null, "a withdrawal refers to an unknown asset");
        return asset;
    }
}
