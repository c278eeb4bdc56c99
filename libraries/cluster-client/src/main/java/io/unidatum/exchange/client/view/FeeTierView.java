package io.unidatum.exchange.client.view;

/** A fee tier, with rates in parts per million. */
public record FeeTierView(int feeTier, int makerRate, int takerRate) {}
