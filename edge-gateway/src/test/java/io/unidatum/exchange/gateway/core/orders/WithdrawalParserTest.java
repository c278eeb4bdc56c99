package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.destination.DestinationRules;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.runtime.bank.Beneficiaries;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class WithdrawalParserTest {
    private static final String ADDRESS = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";

    @Test
    void shouldReadAmountsExactly() {
        assertThat(parse("{'asset':'dec','amount':'1.00000001','address':'" + ADDRESS + "','max_fee':0.01}"))
                .isEqualTo(new WithdrawalRequest("DEC", 100_000_001, 1_000_000, ADDRESS, ""));
        assertThat(parse("{'asset':'DEC','amount':12,'address':'" + ADDRESS + "'}"))
                .isEqualTo(new WithdrawalRequest("DEC", 1_200_000_000, Long.MAX_VALUE, ADDRESS, ""));
        final String ofSeveral = "DECMS" + ADDRESS.substring(3);
        assertThat(parse("{'asset':'DEC','amount':12,'address':'" + ofSeveral + "'}")
                        .address())
                .isEqualTo(ofSeveral);
        assertThat(parse("{'asset':'USD','amount':1,'address':'DE89370400440532013000'}")
                        .address())
                .isEqualTo("DE89370400440532013000");
    }

    @Test
    void shouldReadABankAccountAsPeopleTypeIt() {
        assertThat(parse("{'asset':'USD','amount':1,'address':'de89 3704 0044 0532 0130 00',"
                        + "'beneficiary':' Zoë\\n Müller '}"))
                .isEqualTo(new WithdrawalRequest(
                        "USD", 100_000_000, Long.MAX_VALUE, "DE89370400440532013000", "Zoë Müller"));
        refused("INVALID_ADDRESS", "{'asset':'USD','amount':1,'address':'DE88370400440532013000','beneficiary':'Z'}");
        refused("INVALID_ADDRESS", "{'asset':'USD','amount':1,'address':'DEB9370400440532013000','beneficiary':'Z'}");
        refused("INVALID_ADDRESS", "{'asset':'USD','amount':1,'address':'NL91AbNA0417164301'}");
        refused("INVALID_BENEFICIARY", "{'asset':'USD','amount':1,'address':'1','beneficiary':'Z\\u0000'}");
        refused(
                "INVALID_BENEFICIARY",
                "{'asset':'USD','amount':1,'address':'1','beneficiary':'" + "ü".repeat(141) + "'}");
    }

    @Test
    void shouldAcceptOnlyBeneficiariesThatTheClusterAccepts() {
        final List<Integer> samples = List.of(0, 0x41, 0x85, 0xa0, 0x200d, 0x2028, 0x202e, 0x2066, 0xd800, 0x1f600);
        Property.tries(300).check(inputs -> {
            final String typed = Character.toString(inputs.draw("first", Generators.elementsOf(samples)))
                    + Character.toString(inputs.draw("second", Generators.integers(0, 0xffff)))
                            .repeat(inputs.draw("count", Generators.integers(0, 300)));
            final Throwable failure = catchThrowable(() -> assertThat(ReadableTexts.isValid(
                            Beneficiaries.normalise(typed), ReadableTexts.MAX_PAYMENT_TEXT_LENGTH))
                    .isTrue());
            assertThat(failure == null || failure instanceof IllegalArgumentException)
                    .isTrue();
        });
    }

    @Test
    void shouldRefuseAnInvalidAddressForTheChain() {
        for (final String wrong : new String[] {
            "",
            "DEC",
            ADDRESS.substring(1),
            ADDRESS + "0",
            ADDRESS.toUpperCase(),
            ADDRESS.replace("4d", "4g"),
            " " + ADDRESS,
            "system"
        }) {
            refused("INVALID_ADDRESS", "{'asset':'DEC','amount':1,'address':'" + wrong + "'}");
        }
        refused("INVALID_ADDRESS", "{'asset':'BTC','amount':1,'address':'no/slash'}");
        refused("INVALID_ADDRESS", "{'asset':'BTC','amount':1,'address':'" + "a".repeat(65) + "'}");
        refused("INVALID_ADDRESS", "{'asset':'BTC','amount':1,'address':'\\u00e9'}");
    }

    @Test
    void shouldRefuseMissingInvalidAndUnknownFields() {
        refused("MISSING_FIELD", "{'amount':1,'address':'" + ADDRESS + "'}");
        refused("MISSING_FIELD", "{'asset':'DEC','address':'" + ADDRESS + "'}");
        refused("MISSING_FIELD", "{'asset':'DEC','amount':1}");
        refused("UNKNOWN_FIELD", "{'asset':'DEC','amount':1,'address':'" + ADDRESS + "','memo':'x'}");
        refused("INVALID_AMOUNT", "{'asset':'DEC','amount':0,'address':'" + ADDRESS + "'}");
        refused("INVALID_AMOUNT", "{'asset':'DEC','amount':-1,'address':'" + ADDRESS + "'}");
        refused("INVALID_AMOUNT", "{'asset':'DEC','amount':'0.000000001','address':'" + ADDRESS + "'}");
        refused("INVALID_AMOUNT", "{'asset':'DEC','amount':1,'max_fee':-1,'address':'" + ADDRESS + "'}");
    }

    private static WithdrawalRequest parse(final String json) {
        final WithdrawalForm form =
                WithdrawalParser.parse(Json.parseObject(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return form.normalise(new DestinationRules(new AssetView(1, form.asset()), AssetNetworks.NOT_LOADED, null));
    }

    private static void refused(final String code, final String json) {
        final ApiException refusal = catchThrowableOfType(ApiException.class, () -> parse(json));
        assertThat(refusal).as(json).isNotNull();
        assertThat(refusal.error().code()).as(json).isEqualTo(code);
        assertThat(refusal.error().status()).isEqualTo(400);
    }
}
