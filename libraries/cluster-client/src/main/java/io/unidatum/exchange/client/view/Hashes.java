package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.Hash256Decoder;
import java.util.HexFormat;

/** Formats 32-byte hashes and keys as hex. */
final class Hashes {
    private Hashes() {}

    static String hex(final Hash256Decoder hash) {
        return HexFormat.of().formatHex(Hash256.bytes(hash));
    }
}
