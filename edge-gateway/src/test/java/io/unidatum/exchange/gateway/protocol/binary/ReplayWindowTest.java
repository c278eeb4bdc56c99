package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplayWindowTest {
    private record Event(long account, long sequence, byte[] frame) {}

    @Test
    void shouldReplayAllOfAnAccountAboveItsFloor() {
        for (int seed = 0; seed < 50; seed++) {
            final Random random = new Random(seed);
            final ReplayWindow window = new ReplayWindow(4_000 + random.nextInt(5_000));
            window.clear(10);
            final List<Event> all = new ArrayList<>();
            long sequence = 10;
            for (int i = 0; i < 500; i++) {
                sequence += random.nextInt(2);
                final byte[] frame = new byte[1 + random.nextInt(200)];
                random.nextBytes(frame);
                final Event event = new Event(random.nextInt(3), Math.max(11, sequence), frame);
                all.add(event);
                window.add(event.account(), event.sequence(), frame, frame.length);

                final long account = random.nextInt(3);
                final long after = window.floor() + random.nextInt(3);
                final List<byte[]> replayed = new ArrayList<>();
                window.replay(account, after, replayed::add);
                final List<byte[]> expected = all.stream()
                        .filter(past -> past.account() == account && past.sequence() > after)
                        .map(Event::frame)
                        .toList();
                assertThat(replayed).as("seed " + seed).hasSameSizeAs(expected);
                for (int j = 0; j < expected.size(); j++) {
                    assertThat(replayed.get(j)).isEqualTo(expected.get(j));
                }
            }
            assertThat(window.floor()).isGreaterThan(10);
            window.clear(sequence);
            assertThat(window.floor()).isEqualTo(sequence);
        }
    }
}
