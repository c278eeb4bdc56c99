package io.unidatum.exchange.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingFieldTest {
    private enum Colour {
        RED,
        GREEN
    }

    private static final class Options {
        @Setting(name = "REST_PORT", text = "Port")
        private int port = 8_000;

        @Setting(name = "DRAIN_MS", min = 0, max = 9_000, allowed = "milliseconds", text = "Time")
        private Duration drain = Duration.ofSeconds(5);

        @Setting(name = "HOST", form = TextForm.HOST, text = "Host")
        private String host;

        @Setting(name = "COLOUR", text = "Colour")
        private Colour colour = Colour.RED;

        private int noSetting = 1;
    }

    private final Options options = new Options();
    private final List<SettingField> settings = SettingField.of(options);

    @Test
    void shouldDescribeTheDeclaredSettings() {
        assertThat(settings).extracting(SettingField::name).containsExactly("REST_PORT", "DRAIN_MS", "HOST", "COLOUR");
        assertThat(settings).extracting(SettingField::defaultText).containsExactly("8000", "5000", null, "red");
        assertThat(settings)
                .extracting(SettingField::allowed)
                .containsExactly(
                        "a port from 1 to 65535",
                        "milliseconds from 0 to 9000",
                        "a host name or IPv4 address",
                        "red or green");
    }

    @Test
    void shouldAssignParsedValues() {
        final List<String> texts = List.of(" 8001 ", "20", "example.com", "Green");
        for (int i = 0; i < texts.size(); i++) {
            settings.get(i).set(settings.get(i).parse(texts.get(i)));
        }

        assertThat(options)
                .usingRecursiveComparison()
                .isEqualTo(options(8_001, Duration.ofMillis(20), "example.com", Colour.GREEN));
    }

    @Test
    void shouldRefuseDisallowedValues() {
        final List<String> texts = List.of("65536", "-1", "a b", "blue");
        for (int i = 0; i < texts.size(); i++) {
            final SettingField setting = settings.get(i);
            final String text = texts.get(i);
            assertThatThrownBy(() -> setting.parse(text)).as(text).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static Options options(final int port, final Duration drain, final String host, final Colour colour) {
        final Options options = new Options();
        options.port = port;
        options.drain = drain;
        options.host = host;
        options.colour = colour;
        return options;
    }
}
