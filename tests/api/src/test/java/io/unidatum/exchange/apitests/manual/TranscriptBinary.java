package io.unidatum.exchange.apitests.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsEncoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the manual's SBE commands for a test account, with a current {@code validUntil}. */
final class TranscriptBinary implements Transcript.Peer, AutoCloseable {
    private static final int BLOCK = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    private final int port;
    private RawBinaryClient client;

    TranscriptBinary(final int port) {
        this.port = port;
    }

    @Override
    public void send(final String request) {
        if (client == null) {
            logOn();
        }
        final byte[] frame = parse(request);
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        int position = SimpleOpenFraming.HEADER_LENGTH;
        // To lengthInBatch, a Batch is a command whose own commands follow it.
        while (position < frame.length) {
            new CommandHeaderEncoder()
                    .wrap(buffer, position + MessageHeaderEncoder.ENCODED_LENGTH)
                    .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 25_000));
            position += CommandRules.lengthInBatch(buffer, position, frame.length - position);
        }
        client.write(frame);
    }

    @Override
    public String receive(final String shown) {
        final RawBinaryClient.Message message = client.next();
        assertThat(message.templateId()).isIn(CommandOutcomeEncoder.TEMPLATE_ID, QuoteResultsEncoder.TEMPLATE_ID);
        return format(RawBinaryClient.framed(message.buffer(), message.buffer().capacity()));
    }

    @Override
    public String mask(final String response) {
        final byte[] frame = parse(response);
        if (frame.length < BLOCK) {
            return format(frame);
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, SimpleOpenFraming.HEADER_LENGTH);
        if (header.templateId() == QuoteResultsEncoder.TEMPLATE_ID) {
            maskOrderIds(buffer);
        } else {
            maskOutcome(buffer);
        }
        return format(frame);
    }

    @Override
    public void close() {
        CloseHelper.close(client);
    }

    private void logOn() {
        try {
            client = new RawBinaryClient(port);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        client.write(client.logon(0, null, ExchangeTestCluster.FIRST_ACCOUNT));
        assertThat(client.next().templateId()).isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
    }

    private static void maskOutcome(final UnsafeBuffer frame) {
        final CommandOutcomeEncoder outcome = new CommandOutcomeEncoder().wrap(frame, BLOCK);
        outcome.orderId(0).firstSequence(0).lastSequence(0).time(0);
        final int commandTemplateId = new CommandOutcomeDecoder()
                .wrap(frame, BLOCK, CommandOutcomeEncoder.BLOCK_LENGTH, CommandOutcomeEncoder.SCHEMA_VERSION)
                .commandTemplateId();
        if (commandTemplateId == MassQuoteEncoder.TEMPLATE_ID) {
            // The summary of a mass quote has a sequence in this field.
            outcome.filledNotional(0);
        }
    }

    private static void maskOrderIds(final UnsafeBuffer frame) {
        final int count = new QuoteResultsDecoder()
                .wrap(frame, BLOCK, QuoteResultsEncoder.BLOCK_LENGTH, QuoteResultsEncoder.SCHEMA_VERSION)
                .levels()
                .count();
        final QuoteResultsEncoder.LevelsEncoder levels =
                new QuoteResultsEncoder().wrap(frame, BLOCK).levelsCount(count);
        for (int i = 0; i < count; i++) {
            levels.next().orderId(0);
        }
    }

    private static byte[] parse(final String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static String format(final byte[] frame) {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < frame.length; i++) {
            text.append(i % 32 == 0 ? "\n" : i % 8 == 0 ? "  " : " ")
                    .append(HexFormat.of().toHexDigits(frame[i]));
        }
        return text.toString().strip();
    }
}
