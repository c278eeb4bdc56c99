package io.unidatum.exchange.engine.model;

/** The withdrawal fee and limits of an asset. */
record ModelWithdrawalRules(long fee, long minimum, long dailyLimit, boolean enabled) {}
