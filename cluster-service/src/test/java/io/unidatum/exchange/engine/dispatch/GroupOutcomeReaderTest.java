package io.unidatum.exchange.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.model.ModelOutcomes;
import io.unidatum.exchange.engine.model.ModelPacking.Message;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class GroupOutcomeReaderTest {
    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long EPOCH = 7;
    private static final long FIRST_NUMBER = 100;
    private static final long TIME = 123_456_789;

    private final Random random = new Random(1);
    private final GroupOutcomeReader reader = new GroupOutcomeReader();

    @Test
    void shouldRestoreEveryOutcomeByteForByte() {
        final List<Message> outcomes = outcomes(CommandRules.MAX_GROUP_COMMANDS);

        assertThat(read(response(outcomes))).isTrue();

        assertThat(reader.count()).isEqualTo(outcomes.size());
        for (int i = 0; i < outcomes.size(); i++) {
            assertThat(reader.outcome(i).buffer().byteArray())
                    .isEqualTo(outcomes.get(i).bytes());
            assertThat(reader.rejectsNumber(i)).isEqualTo(outcomes.get(i).isMarked());
        }
    }

    @Test
    void shouldSummariseTheOutcomesWithoutExpandingThem() {
        for (int i = 0; i < 100; i++) {
            assertThat(read(response(outcomes(i % 4)))).isTrue();

            long lastSequence = 0;
            long time = 0;
            for (int index = 0; index < reader.count(); index++) {
                lastSequence = Math.max(lastSequence, reader.outcome(index).lastSequence());
                time = reader.outcome(index).replayed() == BooleanType.FALSE ? TIME : time;
            }
            assertThat(reader.lastSequence()).isEqualTo(lastSequence);
            assertThat(reader.executionTime()).isEqualTo(time);
        }
    }

    @Test
    void shouldRefuseAResponseOfAnyOtherLength() {
        final byte[] response = response(outcomes(8));

        for (int length = 0; length < response.length + 100; length++) {
            assertThat(read(Arrays.copyOf(response, length))).isEqualTo(length == response.length);
        }
        assertThat(read(response(outcomes(CommandRules.MAX_GROUP_COMMANDS + 1))))
                .isFalse();
    }

    @Test
    void shouldRefuseOrReadADamagedResponseWithinItsBounds() {
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            final byte[] response = response(outcomes(3));
            response[random.nextInt(response.length)] = (byte) random.nextInt();

            if (read(response)) {
                IntStream.range(0, reader.count()).forEach(reader::outcome);
            } else {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 2_500);
    }

    private boolean read(final byte[] response) {
        return reader.wrap(new UnsafeBuffer(response), 0, response.length);
    }

    private List<Message> outcomes(final int count) {
        return IntStream.range(0, count).mapToObj(this::outcome).toList();
    }

    /** Returns an outcome of random bytes, in which each optional part is needed or not at random. */
    private Message outcome(final int index) {
        final byte[] bytes = new byte[BLOCK + CommandOutcomeEncoder.BLOCK_LENGTH];
        random.nextBytes(bytes);
        final CommandOutcomeEncoder outcome = new CommandOutcomeEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
                .replayed(BooleanType.TRUE);
        if (random.nextBoolean()) {
            outcome.requestIdHigh(EPOCH).requestIdLow(FIRST_NUMBER + index);
        }
        if (random.nextBoolean()) {
            outcome.filledQuantity(0).filledNotional(0).fee(0);
        }
        if (random.nextBoolean()) {
            outcome.replayed(BooleanType.FALSE).time(TIME);
        }
        return new Message(bytes, random.nextBoolean());
    }

    private static byte[] response(final List<Message> outcomes) {
        final UnsafeBuffer block = new UnsafeBuffer(new byte[BLOCK + GroupOutcomeEncoder.BLOCK_LENGTH]);
        new GroupOutcomeEncoder()
                .wrapAndApplyHeader(block, 0, new MessageHeaderEncoder())
                .epoch(EPOCH)
                .firstNumber(FIRST_NUMBER)
                .count(outcomes.size())
                .refusal(RejectReason.NONE)
                .time(TIME);
        final ByteArrayOutputStream response = new ByteArrayOutputStream();
        response.writeBytes(block.byteArray());
        for (int i = 0; i < outcomes.size(); i++) {
            response.writeBytes(ModelOutcomes.shorten(outcomes.get(i), EPOCH, FIRST_NUMBER + i));
        }
        return response.toByteArray();
    }
}
