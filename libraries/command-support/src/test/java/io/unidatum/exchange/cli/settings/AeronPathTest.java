package io.unidatum.exchange.cli.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import org.junit.jupiter.api.Test;

class AeronPathTest {
    @Test
    void shouldAcceptSpacesButNoAccents() {
        AeronPath.check("AERON_FOLDER", "/srv/my exchange");

        assertThatThrownBy(() -> AeronPath.check("AERON_FOLDER", "/srv/Börse"))
                .isInstanceOf(UserError.class)
                .hasMessage("Aeron cannot use /srv/Börse: give AERON_FOLDER a path of ASCII characters only");
    }
}
