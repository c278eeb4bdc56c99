package io.unidatum.exchange.engine.state.funds;

/**
 * The withdrawal fee and limits of an asset.
 *
 * @param fee charged for each withdrawal, in the asset.
 * @param dailyLimit the maximum that an account may request per UTC day, excluding fees; 0 means no limit.
 * @param enabled whether it can be withdrawn at all.
 */
public record WithdrawalRules(long fee, long minimum, long dailyLimit, boolean enabled) {
    /** The default rules, which disable withdrawals. */
    static final WithdrawalRules NONE = new WithdrawalRules(0, 0, 0, false);
}
