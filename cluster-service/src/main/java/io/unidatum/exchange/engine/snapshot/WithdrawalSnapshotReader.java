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

/** Restores withdrawals and their rules. */
final class WithdrawalSnapshotReader {
    private final ExchangeState state;

    WithdrawalSnapshotReader(final ExchangeState state) {
        this.state = state;
    }

    void readRules(final WithdrawalRulesStateDecoder rules) {
        state.withdrawals.rules(
                asset(rules.assetId()),
                new WithdrawalRules(
                        rules.fee(), rules.minimum(), rules.dailyLimit(), rules.enabled() == BooleanType.TRUE));
    }

    void readCounter(final WithdrawalCounterStateDecoder counter) {
        state.withdrawals.nextId(counter.nextWithdrawalId());
    }

    void readDay(final WithdrawalDayStateDecoder day) {
        check(day.day() == WithdrawalDays.dayOf(state.time()), "a day's withdrawals belong to another day");
        account(day.account());
        asset(day.assetId());
        state.withdrawals.days.set(day.account(), day.assetId(), day.amount(), state.time());
    }

    void readOpen(final OpenWithdrawalStateDecoder open) {
        check(
                open.withdrawalId() < state.withdrawals.nextId() && state.withdrawals.get(open.withdrawalId()) == null,
                "a withdrawal's id is out of range or not unique");
        final FixedText address =
                new FixedText().read(open.buffer(), open.offset() + OpenWithdrawalStateDecoder.addressEncodingOffset());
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
