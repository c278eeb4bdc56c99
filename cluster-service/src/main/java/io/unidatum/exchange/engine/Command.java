package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** The command being carried out: its envelope, and where its block stands. */
final class Command {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int HEADER_END = BLOCK + CommandHeaderDecoder.ENCODED_LENGTH;
    private static final int VALID_UNTIL = BLOCK + CommandHeaderDecoder.validUntilEncodingOffset();
    private static final int VALID_UNTIL_END = VALID_UNTIL + CommandHeaderDecoder.validUntilEncodingLength();

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final CommandHeaderDecoder commandHeader = new CommandHeaderDecoder();
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private int templateId;
    private int blockLength;
    private int version;
    private boolean hasProof;
    private boolean isTest;
    private long requestIdHigh;
    private long requestIdLow;
    private long account;
    private long actor;
    private long connectionId;
    private long validUntil;
    private long now;
    private long clusterSessionId;
    private Role role;

    /**
     * Reads the envelope as far as it is there.
     *
     * @return false if it is malformed: too short, another schema, or an account beyond 63 bits. What stands behind the
     *     block is not looked at: see {@link #isFixed}.
     */
    boolean read(final DirectBuffer source, final int sourceOffset, final int sourceLength, final long time) {
        buffer = source;
        offset = sourceOffset;
        length = sourceLength;
        hasProof = false;
        isTest = false;
        clear(time);
        if (length < BLOCK) {
            return false;
        }
        messageHeader.wrap(buffer, offset);
        templateId = messageHeader.templateId();
        blockLength = messageHeader.blockLength();
        version = messageHeader.version();
        if (length < HEADER_END) {
            return false;
        }
        commandHeader.wrap(buffer, offset + BLOCK);
        requestIdHigh = commandHeader.requestIdHigh();
        requestIdLow = commandHeader.requestIdLow();
        account = commandHeader.account();
        actor = commandHeader.actor();
        connectionId = commandHeader.connectionId();
        validUntil = commandHeader.validUntil();
        return messageHeader.schemaId() == ClusterTimeQueryDecoder.SCHEMA_ID
                && blockLength >= CommandHeaderDecoder.ENCODED_LENGTH
                && blockLength <= length - BLOCK
                && account >= 0;
    }

    /** Makes it no command at all: what is written now the exchange does by itself, and origins are zeros. */
    void clear(final long time) {
        templateId = 0;
        requestIdHigh = 0;
        requestIdLow = 0;
        account = 0;
        actor = 0;
        connectionId = 0;
        validUntil = 0;
        now = time;
        role = null;
    }

    /**
     * Makes a TestOrder the command that it holds, which is then only to be checked. The envelope's header stays.
     *
     * @return false if it holds no command that can be tested.
     */
    boolean openTest() {
        if (tailLength() < HEADER_END) {
            return false;
        }
        messageHeader.wrap(buffer, tailOffset());
        if (messageHeader.schemaId() != ClusterTimeQueryDecoder.SCHEMA_ID
                || !CommandRules.mayBeTested(messageHeader.templateId())
                || messageHeader.blockLength() > tailLength() - BLOCK) {
            return false;
        }
        length = tailLength();
        offset = tailOffset();
        templateId = messageHeader.templateId();
        blockLength = messageHeader.blockLength();
        version = messageHeader.version();
        isTest = true;
        return true;
    }

    /** Whether the handler must stop after its checks, and change nothing. */
    boolean isTest() {
        return isTest;
    }

    /** Hash of all its bytes but validUntil, which a sender may renew when it sends a command again. */
    long contentHash() {
        final long hash = ChainHash.extend(ChainHash.INITIAL, buffer, offset, VALID_UNTIL);
        return ChainHash.extend(hash, buffer, offset + VALID_UNTIL_END, length - VALID_UNTIL_END);
    }

    /** Whether the block is all there is: nothing stands behind it. */
    boolean isFixed() {
        return blockLength == length - BLOCK;
    }

    /** Whether what stands behind the block is a whole group of entries that are at least so long, and nothing else. */
    boolean hasWholeGroup(final int entryLength) {
        final int room = tailLength() - GroupSizeEncodingDecoder.ENCODED_LENGTH;
        return room >= 0 && tailWord(0) >= entryLength && room == tailWord(0) * tailWord(1);
    }

    /** Takes the proof off, if there is one: the rest is the command as it would be without. */
    void takeOffProof() {
        if (tailLength() == CommandProof.LENGTH && CommandProof.isNeeded(templateId, account)) {
            length -= CommandProof.LENGTH;
            hasProof = true;
        }
    }

    /** Whether a proof was taken off it, and is this key's. */
    boolean isProvenBy(final PrincipalKey sender, final SenderCheck senders) {
        return hasProof && senders.isGenuine(sender, buffer, offset, length);
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** Where the block begins in the buffer. */
    int blockOffset() {
        return offset + BLOCK;
    }

    /** Where what stands behind the block begins in the buffer. */
    int tailOffset() {
        return offset + BLOCK + blockLength;
    }

    /** Length of what stands behind the block. */
    int tailLength() {
        return length - BLOCK - blockLength;
    }

    /** One of the words of 16 bits that stand behind the block. */
    int tailWord(final int index) {
        return buffer.getShort(tailOffset() + index * Short.BYTES, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }

    int templateId() {
        return templateId;
    }

    int blockLength() {
        return blockLength;
    }

    int version() {
        return version;
    }

    /** The schema version to read a block with that is this long in version 1: 0 if what came is shorter. */
    int version(final int blockLengthOfVersion1) {
        return blockLength < blockLengthOfVersion1 ? 0 : version;
    }

    long requestIdHigh() {
        return requestIdHigh;
    }

    long requestIdLow() {
        return requestIdLow;
    }

    long account() {
        return account;
    }

    long actor() {
        return actor;
    }

    /** The logical connection that the command came by; 0 for none. */
    long connectionId() {
        return connectionId;
    }

    long validUntil() {
        return validUntil;
    }

    /** Cluster time, ns. */
    long now() {
        return now;
    }

    /** Session of the cluster that it came by; it says nothing of who sent it. */
    long clusterSessionId() {
        return clusterSessionId;
    }

    void clusterSessionId(final long id) {
        clusterSessionId = id;
    }

    /** The role of the key that sent the command; null before the genesis. */
    Role role() {
        return role;
    }

    void role(final Role value) {
        role = value;
    }
}
