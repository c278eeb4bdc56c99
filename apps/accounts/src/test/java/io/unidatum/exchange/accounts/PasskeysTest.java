package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

class PasskeysTest {
    @Test
    void shouldRefuseAnEmptyResponseWithoutNamingAnException() {
        final Passkeys passkeys = new Passkeys(new AccountsContext(), null, null);

        assertThatThrownBy(() -> passkeys.check(JsonNodeFactory.instance.objectNode()))
                .isInstanceOf(RequestRefusal.class)
                .hasMessage("the passkey's response is incomplete or malformed: try again");
    }
}
