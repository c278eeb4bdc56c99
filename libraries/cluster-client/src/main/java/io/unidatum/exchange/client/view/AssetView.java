package io.unidatum.exchange.client.view;

/** An asset, with a name such as {@code DEC}. */
public record AssetView(int assetId, String name) {}
