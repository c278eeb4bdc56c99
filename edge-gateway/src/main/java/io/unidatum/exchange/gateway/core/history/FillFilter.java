package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;

/** Selects fills of an account. An instrument or order id of 0 matches any. */
public record FillFilter(long account, boolean withSubAccounts, int instrumentId, long orderId, Span span) {}
