package io.unidatum.exchange.client.view;

/**
 * The withdrawal rules for an asset.
 *
 * @param fee per withdrawal, in units of 10<sup>-8</sup> of the asset.
 * @param dailyLimit the maximum that an account may request per UTC day, excluding fees; 0 for no limit.
 * @param enabled false if withdrawals are suspended.
 */
public record WithdrawalRulesView(int assetId, long fee, long minimum, long dailyLimit, boolean enabled) {}
