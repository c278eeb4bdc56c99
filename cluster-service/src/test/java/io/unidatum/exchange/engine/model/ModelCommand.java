package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** A command with its decoded headers. Missing fields are 0. */
final class ModelCommand {
    static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int VALID_UNTIL = BLOCK + CommandHeaderDecoder.validUntilEncodingOffset();

    final byte[] bytes;
    final UnsafeBuffer buffer;
    boolean hasEnvelope;
    int templateId;
    int schemaId;
    int version;
    int blockLength;
    long requestIdHigh;
    long requestIdLow;
    long account;
    long actor;
    long connectionId;
    long validUntil;
    /** The role of the sending key; null if it has none. */
    Role role;

    PrincipalKey principal;
    long clusterSessionId;

    /** Whether a number identifies the command, so that the request store does not. */
    boolean isNumbered;

    ModelCommand(final byte[] bytes) {
        this.bytes = bytes;
        buffer = new UnsafeBuffer(bytes);
        if (bytes.length < BLOCK) {
            return;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        templateId = header.templateId();
        schemaId = header.schemaId();
        version = header.version();
        blockLength = header.blockLength();
        if (bytes.length < BLOCK + CommandHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        hasEnvelope = true;
        final CommandHeaderDecoder envelope = new CommandHeaderDecoder().wrap(buffer, BLOCK);
        requestIdHigh = envelope.requestIdHigh();
        requestIdLow = envelope.requestIdLow();
        account = envelope.account();
        actor = envelope.actor();
        connectionId = envelope.connectionId();
        validUntil = envelope.validUntil();
    }

    /** Whether the headers are complete and valid. */
    boolean isReadable() {
        return hasEnvelope
                && schemaId == ClusterTimeQueryDecoder.SCHEMA_ID
                && account >= 0
                && blockLength >= CommandHeaderDecoder.ENCODED_LENGTH
                && blockLength <= bytes.length - BLOCK;
    }

    /** Whether the command ends with its fixed-length block. */
    boolean isFixed() {
        return blockLength == bytes.length - BLOCK;
    }

    <T extends MessageDecoderFlyweight> T read(final T decoder) {
        decoder.wrap(buffer, BLOCK, blockLength, version);
        return decoder;
    }

    /** Returns a character field without its zero padding. */
    String text(final int fieldOffset, final int length) {
        final String text = new String(bytes, BLOCK + fieldOffset, length, StandardCharsets.ISO_8859_1);
        return text.replaceAll("\0*$", "");
    }

    /** Returns a field of UTF-8 without its zero padding, or rejects the command if that is not printable. */
    String readable(final int fieldOffset, final int length) {
        final String text =
                new String(bytes, BLOCK + fieldOffset, length, StandardCharsets.UTF_8).replaceAll("\0*\\z", "");
        Rejected.when(!ReadableTexts.isValid(text, length), RejectReason.INVALID_NAME);
        return text;
    }

    /** Whether the command has the fields that schema version 10 added. */
    boolean isLongForm(final MessageDecoderFlyweight decoder) {
        return version >= 10 && blockLength >= decoder.sbeBlockLength();
    }

    /** Whether an entire character field matches a regular expression. */
    boolean matches(final int fieldOffset, final int length, final String pattern) {
        return new String(bytes, BLOCK + fieldOffset, length, StandardCharsets.ISO_8859_1).matches(pattern);
    }

    /** Whether a character field contains only printable ASCII followed by zero padding. */
    boolean isPrintable(final int fieldOffset, final int length) {
        final String text = new String(bytes, BLOCK + fieldOffset, length, StandardCharsets.ISO_8859_1);
        return text.matches("[ -~]*\0*");
    }

    /** Whether validUntil holds the request's time and window. */
    boolean hasWindow() {
        return validUntil < Long.MIN_VALUE + (1L << 60);
    }

    /** The last time at which the command is in time, if windows are enabled. */
    long deadline() {
        return hasWindow() ? (madeMs() + (validUntil & 0xffff)) * 1_000_000 : validUntil;
    }

    /** Whether a cancel that is executed now leaves an order open. */
    boolean spares(final ModelOrder order, final ModelState state) {
        if (deadline() >= state.time || hasWindow() && (validUntil >>> 59 & 1) == 0) {
            return false;
        }
        return order.acceptedTime - deadline() > 30_000_000_000L;
    }

    private long madeMs() {
        return validUntil << 5 >>> 21;
    }

    /** Returns a copy of the command's bytes with validUntil zeroed. */
    byte[] content() {
        final byte[] content = bytes.clone();
        Arrays.fill(content, VALID_UNTIL, VALID_UNTIL + Long.BYTES, (byte) 0);
        return content;
    }
}
