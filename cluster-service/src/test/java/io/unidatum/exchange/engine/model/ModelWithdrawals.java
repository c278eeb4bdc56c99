package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetWithdrawalRulesDecoder;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Models withdrawals as a list of all requests that have not failed. Holds and daily totals are derived from it. */
final class ModelWithdrawals {
    private static final int MAX_OPEN = 16;
    private static final long HOUSE = 2;

    private final ModelExchange exchange;
    private final ModelState state;

    ModelWithdrawals(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onSetRules(final ModelCommand command) {
        final SetWithdrawalRulesDecoder d = command.read(new SetWithdrawalRulesDecoder());
        Rejected.when(!state.assets.containsKey(d.assetId()), RejectReason.UNKNOWN_ASSET);
        final ModelWithdrawalRules present =
                state.withdrawalRules.getOrDefault(d.assetId(), new ModelWithdrawalRules(0, 0, 0, false));
        final BooleanType enabled =
                state.setting(d.enabled(), present.enabled() ? BooleanType.TRUE : BooleanType.FALSE);
        final long fee = state.setting(d.fee(), Long.MIN_VALUE, present.fee());
        final long minimum = state.setting(d.minimum(), Long.MIN_VALUE, present.minimum());
        final long dailyLimit = state.setting(d.dailyLimit(), Long.MIN_VALUE, present.dailyLimit());
        Rejected.when(enabled != BooleanType.TRUE && enabled != BooleanType.FALSE, RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(fee < 0 || minimum < 0 || dailyLimit < 0, RejectReason.INVALID_LIMIT);
        Rejected.when(
                !command.isPrintable(SetWithdrawalRulesDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final ModelWithdrawalRules rules =
                new ModelWithdrawalRules(fee, minimum, dailyLimit, enabled == BooleanType.TRUE);
        state.withdrawalRules.put(d.assetId(), rules);
        exchange.withdrawalEvents.rules(d.assetId(), rules, d.reason());
    }

    void onRequest(final ModelCommand command) {
        final RequestWithdrawalDecoder d = command.read(new RequestWithdrawalDecoder());
        final long amount = d.amount();
        final int asset = d.assetId();
        Rejected.when(amount <= 0, RejectReason.INVALID_AMOUNT);
        Rejected.when(d.maxFee() < 0, RejectReason.INVALID_AMOUNT);
        final String address = new String(
                command.bytes,
                ModelCommand.BLOCK + RequestWithdrawalDecoder.addressEncodingOffset(),
                64,
                StandardCharsets.ISO_8859_1);
        Rejected.when(!address.matches("[A-Za-z0-9]+\0*"), RejectReason.INVALID_ADDRESS);
        final String beneficiary = command.isLongForm(d)
                ? command.readable(RequestWithdrawalDecoder.beneficiaryEncodingOffset(), 280)
                : "";
        final ModelAccount account = exchange.rules.customer(command.account);
        Rejected.when(account.master != account, RejectReason.MASTER_ACCOUNT_ONLY);
        Rejected.when(!state.assets.containsKey(asset), RejectReason.UNKNOWN_ASSET);
        exchange.retention.checkNotSuspended();
        Rejected.when(account.blocked, RejectReason.ACCOUNT_BLOCKED);
        final ModelWithdrawalRules rules = state.withdrawalRules.get(asset);
        Rejected.when(rules == null || !rules.enabled(), RejectReason.WITHDRAWALS_DISABLED);
        exchange.assets.checkDecimals(asset, amount);
        Rejected.when(amount < rules.minimum(), RejectReason.WITHDRAWAL_TOO_SMALL);
        Rejected.when(rules.fee() > d.maxFee(), RejectReason.WITHDRAWAL_FEE_TOO_HIGH);
        final BigInteger ofDay = requestedToday(account.id, asset).add(Exact.of(amount));
        final boolean tooMuch = Exact.exceeds63Bits(ofDay)
                || rules.dailyLimit() > 0 && ofDay.compareTo(Exact.of(rules.dailyLimit())) > 0;
        Rejected.when(tooMuch, RejectReason.WITHDRAWAL_LIMIT);
        final long open = state.withdrawals.stream()
                .filter(w -> w.isOpen && w.account == account)
                .count();
        Rejected.when(open >= MAX_OPEN, RejectReason.TOO_MANY_WITHDRAWALS);
        exchange.capacity.check(Resource.WITHDRAWALS, account, 1);
        final ModelWithdrawal withdrawal = new ModelWithdrawal(
                state.nextWithdrawalId, account, asset, amount, rules.fee(), state.time, d.address());
        Rejected.when(
                state.available(account, asset).compareTo(withdrawal.hold()) < 0, RejectReason.INSUFFICIENT_BALANCE);
        exchange.spending.check(exchange.spending.keyOf(command), asset, withdrawal.hold());
        exchange.spending.spend(exchange.spending.keyOf(command), asset, withdrawal.hold());
        withdrawal.beneficiary = beneficiary;
        state.nextWithdrawalId++;
        state.withdrawals.add(withdrawal);
        exchange.outcome.orderId = withdrawal.id;
        exchange.withdrawalEvents.requested(withdrawal, d.maxFee());
    }

    void onCancel(final ModelCommand command) {
        final long id = command.read(new CancelWithdrawalDecoder()).withdrawalId();
        exchange.withdrawalEvents.cancelRequested(open(command.account, id));
    }

    void onEnd(final ModelCommand command) {
        final EndWithdrawalDecoder d = command.read(new EndWithdrawalDecoder());
        final ModelWithdrawal withdrawal = open(command.account, d.withdrawalId());
        final boolean paid = d.state() == WithdrawalState.COMPLETED;
        Rejected.when(!paid && d.state() != WithdrawalState.FAILED, RejectReason.UNKNOWN_ENUM_VALUE);
        final long maxNetworkFee = paid ? withdrawal.fee : 0;
        Rejected.when(d.networkFee() < 0 || d.networkFee() > maxNetworkFee, RejectReason.INVALID_AMOUNT);
        Rejected.when(!command.isPrintable(EndWithdrawalDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final String reference =
                command.isLongForm(d) ? command.readable(EndWithdrawalDecoder.referenceEncodingOffset(), 280) : "";
        final BigInteger hold = withdrawal.hold();
        withdrawal.isOpen = false;
        if (paid) {
            withdrawal.account.add(withdrawal.asset, hold.negate());
            state.accounts.get(HOUSE).add(withdrawal.asset, Exact.of(withdrawal.fee - d.networkFee()));
            final var id = d.transactionId();
            exchange.withdrawalEvents.ended(
                    withdrawal,
                    d.state(),
                    d.networkFee(),
                    new PrincipalKey(id.w0(), id.w1(), id.w2(), id.w3()),
                    "",
                    reference);
        } else {
            state.withdrawals.remove(withdrawal);
            exchange.withdrawalEvents.ended(withdrawal, d.state(), 0, PrincipalKey.NONE, d.reason(), reference);
        }
    }

    private ModelWithdrawal open(final long account, final long id) {
        final ModelWithdrawal withdrawal = state.withdrawals.stream()
                .filter(w -> w.isOpen && w.id == id && w.account.id == account)
                .findFirst()
                .orElse(null);
        Rejected.when(withdrawal == null, RejectReason.UNKNOWN_WITHDRAWAL);
        return withdrawal;
    }

    /** Returns the amount that an account has requested today. */
    private BigInteger requestedToday(final long account, final int asset) {
        return state.withdrawals.stream()
                .filter(w -> w.account.id == account && w.asset == asset && w.day() == state.time / ModelState.DAY)
                .map(w -> Exact.of(w.amount))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Returns today's withdrawal totals, keyed by account and then by asset. */
    Map<Long, Map<Integer, BigInteger>> today() {
        final Map<Long, Map<Integer, BigInteger>> sums = new TreeMap<>();
        state.withdrawals.stream()
                .filter(w -> w.day() == state.time / ModelState.DAY)
                .forEach(w -> sums.computeIfAbsent(w.account.id, id -> new TreeMap<>())
                        .put(w.asset, requestedToday(w.account.id, w.asset)));
        return sums;
    }
}
