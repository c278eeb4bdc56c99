package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.publicdata.SubscribeDecoder;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Translates SBE headers between the traders' schema, {@code traders.xml}, and the three source schemas that it is
 * derived from. Nothing but the headers differs, so the rest of the port sees only the source schemas. Stateless; never
 * throws or allocates, whatever a client sends.
 */
final class TraderHeaders {
    static final int SCHEMA_ID = 7;

    /** A template id of the traders' schema is that of the source, plus this much for each source before it. */
    static final int TEMPLATES_PER_SOURCE = 1_000;

    private static final int[] SOURCES = {NumberedDecoder.SCHEMA_ID, BatchDecoder.SCHEMA_ID, SubscribeDecoder.SCHEMA_ID
    };

    /** For each version of the traders' schema, the versions of its sources. The manual's schemas page has the same. */
    private static final int[][] SOURCE_VERSIONS = {{3, 9, 1}, {4, 10, 2}, {4, 11, 2}};

    static final int VERSION = SOURCE_VERSIONS.length - 1;

    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int BLOCK_LENGTH_AT = MessageHeaderDecoder.blockLengthEncodingOffset();
    private static final int TEMPLATE_ID_AT = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SCHEMA_ID_AT = MessageHeaderDecoder.schemaIdEncodingOffset();
    private static final int VERSION_AT = MessageHeaderDecoder.versionEncodingOffset();

    private TraderHeaders() {}

    static boolean isOfTraderSchema(final DirectBuffer buffer, final int offset) {
        return get(buffer, offset + SCHEMA_ID_AT) == SCHEMA_ID;
    }

    /**
     * Rewrites a client's message in place, with the messages that a Numbered or a Batch encloses. What is malformed is
     * left for the usual checks to refuse.
     */
    static void toSource(final MutableDirectBuffer buffer, final int offset, final int length) {
        final int end = offset + length;
        int position = offset;
        while (end - position >= HEADER_LENGTH && translate(buffer, position)) {
            final int step = isEnvelope(buffer, position)
                    ? HEADER_LENGTH + get(buffer, position + BLOCK_LENGTH_AT)
                    : CommandRules.lengthInBatch(buffer, position, end - position);
            if (step < 0) {
                return;
            }
            position += step;
        }
    }

    /** Rewrites the gateway's whole frames in place, from an offset to the end of the buffer. */
    static void fromSource(final Buffer frames, final int offset) {
        for (int frame = offset; frame < frames.length(); frame += frames.getInt(frame)) {
            final int header = frame + SimpleOpenFraming.HEADER_LENGTH;
            final int schemaId = frames.getUnsignedShortLE(header + SCHEMA_ID_AT);
            final int templateId = frames.getUnsignedShortLE(header + TEMPLATE_ID_AT);
            for (int source = 0; source < SOURCES.length; source++) {
                if (SOURCES[source] == schemaId) {
                    frames.setUnsignedShortLE(header + TEMPLATE_ID_AT, source * TEMPLATES_PER_SOURCE + templateId);
                    frames.setUnsignedShortLE(header + SCHEMA_ID_AT, SCHEMA_ID);
                    frames.setUnsignedShortLE(header + VERSION_AT, VERSION);
                }
            }
        }
    }

    /** Rewrites one header, and returns false if it is not one of the traders' schema. */
    private static boolean translate(final MutableDirectBuffer buffer, final int header) {
        final int templateId = get(buffer, header + TEMPLATE_ID_AT);
        final int source = templateId / TEMPLATES_PER_SOURCE;
        if (!isOfTraderSchema(buffer, header) || source >= SOURCES.length) {
            return false;
        }
        final int version = Math.min(get(buffer, header + VERSION_AT), VERSION);
        put(buffer, header + TEMPLATE_ID_AT, templateId % TEMPLATES_PER_SOURCE);
        put(buffer, header + SCHEMA_ID_AT, SOURCES[source]);
        put(buffer, header + VERSION_AT, SOURCE_VERSIONS[version][source]);
        return true;
    }

    private static boolean isEnvelope(final DirectBuffer buffer, final int header) {
        final int schemaId = get(buffer, header + SCHEMA_ID_AT);
        final int templateId = get(buffer, header + TEMPLATE_ID_AT);
        return schemaId == NumberedDecoder.SCHEMA_ID && templateId == NumberedDecoder.TEMPLATE_ID
                || schemaId == BatchDecoder.SCHEMA_ID && templateId == BatchDecoder.TEMPLATE_ID;
    }

    private static int get(final DirectBuffer buffer, final int index) {
        return Short.toUnsignedInt(buffer.getShort(index, ByteOrder.LITTLE_ENDIAN));
    }

    private static void put(final MutableDirectBuffer buffer, final int index, final int value) {
        buffer.putShort(index, (short) value, ByteOrder.LITTLE_ENDIAN);
    }
}
