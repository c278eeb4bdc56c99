package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.settings.SettingField;
import org.junit.jupiter.api.Test;

class DecoinSettingsTest {
    private final DecoinSettings settings = new DecoinSettings();

    @Test
    void shouldUseDecoinOnlyIfItsNodeIsNamed() {
        assertThat(settings.isOn()).isFalse();
        assertThat(settings.isSet()).isFalse();
        assertThatThrownBy(settings::nodeUrl).hasMessageContaining("set DECOIN_NODE_URL");

        set("http://10.77.0.9:11080");
        assertThat(settings.isOn()).isTrue();
        assertThat(settings.nodeUrl()).hasHost("10.77.0.9");
    }

    @Test
    void shouldAcceptNoneForAnExchangeWithoutDecoin() {
        set("none");
        assertThat(settings.isOn()).isFalse();
        assertThat(settings.isSet()).isTrue();
    }

    private void set(final String text) {
        final SettingField url = SettingField.of(settings).get(0);
        url.set(url.parse(text));
    }
}
