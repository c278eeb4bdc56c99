package io.unidatum.exchange.engine.base;

import io.unidatum.exchange.sbe.common.Hash256Decoder;

/** Reads keys and ids of 32 bytes. */
public final class Keys {
    private Keys() {}

    public static Bytes32 read(final Hash256Decoder decoder) {
        return new Bytes32(decoder.w0(), decoder.w1(), decoder.w2(), decoder.w3());
    }
}
