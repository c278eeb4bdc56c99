package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.command.SenderCheck;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.runtime.Ed25519Key;
import org.agrona.DirectBuffer;

/** Verifies the signature appended to a command, as specified by {@link CommandProof}. */
final class SignatureCheck implements SenderCheck {
    @Override
    public boolean isGenuine(final Bytes32 sender, final DirectBuffer buffer, final int offset, final int length) {
        final byte[] signature = new byte[CommandProof.LENGTH];
        buffer.getBytes(offset + length, signature);
        return Ed25519Key.verify(sender.toBytes(), CommandProof.signedBytes(buffer, offset, length), signature);
    }
}
