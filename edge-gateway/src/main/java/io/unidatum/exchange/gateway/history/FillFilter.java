package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.view.Span;

/** Which of an account's fills are asked for; an instrument or order of 0 stands for any. */
public record FillFilter(long account, boolean withSubAccounts, int instrumentId, long orderId, Span span) {}
