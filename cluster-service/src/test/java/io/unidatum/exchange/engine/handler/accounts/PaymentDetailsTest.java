package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.assets.AssetDescription;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the decimals and scales of assets, and the ids and texts of payments. */
class PaymentDetailsTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void describeTheDollar() {
        accept(exchange.operate(c -> c.setAsset(USD, "US dollar", 1, 2)));
        accept(exchange.operate(c -> c.setWithdrawalRules(USD, 0, 0, 0, true, "")));
        market.take();
    }

    @AfterEach
    void shouldSurviveASnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldRefuseTooManyDecimalsUnlessCustodyHasReceivedThem() {
        market.assertRejected(RejectReason.TOO_MANY_DECIMALS, withdraw("10.12345678", ""));
        market.assertRejected(
                RejectReason.TOO_MANY_DECIMALS, exchange.operate(MAKER, c -> c.deposit(USD, d("10.123"), 77)));

        accept(exchange.adapt(MAKER, c -> c.deposit(USD, d("10.123"), 77)));
        accept(withdraw("10.12", ""));
    }

    @Test
    void shouldChangeAScaleOnlyWhileNobodyHasTheAsset() {
        accept(exchange.operate(c -> {
            c.next()
                    .createAssetWithDescription()
                    .assetId(4)
                    .name("1MPEPE")
                    .displayName("Pepe")
                    .scale(1_000);
            return c.message();
        }));
        assertThat(exchange.machine.state().assets.get(4).description())
                .isEqualTo(new AssetDescription("Pepe", 1_000, 8));
        accept(exchange.operate(c -> c.setAsset(4, "Pepe", 1_000_000, 8)));
        exchange.deposit(MAKER, 4, "1");
        market.take();

        market.assertRejected(RejectReason.ASSET_IN_USE, exchange.operate(c -> c.setAsset(4, "Pepe", 1_000, 8)));
        market.assertRejected(RejectReason.INVALID_ASSET_UNITS, exchange.operate(c -> c.setAsset(BTC, "", 100, 8)));
        market.assertRejected(RejectReason.INVALID_ASSET_UNITS, exchange.operate(c -> c.setAsset(BTC, "", 1, 9)));
    }

    @Test
    void shouldRefuseADepositThatWasConvertedWithAnotherScale() {
        accept(exchange.operate(c -> c.createAsset(4, "PEPE")));
        accept(exchange.operate(c -> c.setAsset(4, "", 1_000, 8)));
        market.take();

        market.assertRejected(RejectReason.DEPOSIT_NOT_CHECKED, depositConverted(4, 1));
        accept(depositConverted(4, 1_000));
    }

    @Test
    void shouldNotChangeAScaleThatOrdersOrPricesRelyOn() {
        accept(exchange.operate(c -> c.createAsset(4, "PEPE")));
        accept(exchange.operate(c -> c.createInstrument(9, "PEPE/USD", 4, USD, d("0.01"), d("1"), d("1000"), 100_000)));
        accept(exchange.operate(c -> c.setAsset(4, "", 1_000_000, 8)));
        final Response bid = place(MAKER, Side.BUY);
        market.take();
        market.assertRejected(RejectReason.ASSET_IN_USE, exchange.operate(c -> c.setAsset(4, "", 1, 8)));

        accept(exchange.cancel(MAKER, bid.orderId()));
        accept(exchange.operate(c -> c.setAsset(4, "", 1_000, 8)));

        exchange.deposit(TAKER, 4, "1");
        place(MAKER, Side.BUY);
        place(TAKER, Side.SELL);
        accept(exchange.operate(MAKER, c -> c.adjust(4, -d("1"), "gone")));
        market.take();
        market.assertRejected(RejectReason.ASSET_IN_USE, exchange.operate(c -> c.setAsset(4, "", 1, 8)));
    }

    @Test
    void shouldKeepABeneficiaryOfSeventyCharactersInAnyScript() {
        final String name = "\uD842\uDFB7".repeat(70);

        final long id = withdraw("10", name).orderId();

        assertThat(market.assertRestorable().state().withdrawals.get(id).beneficiary())
                .isEqualTo(name);
        assertThat(withdraw("10", "two\nlines").reason()).isEqualTo(RejectReason.INVALID_NAME);
    }

    @Test
    void shouldAdjustOnceForEachId() {
        final Function<Commands, byte[]> airdrop = c -> {
            c.next()
                    .adjustBalanceWithReference()
                    .assetId(USD)
                    .amount(1)
                    .reference("Airdrop")
                    .adjustmentId()
                    .w0(77);
            return c.message();
        };
        accept(exchange.operate(MAKER, airdrop));
        market.take();

        market.assertRejected(RejectReason.DUPLICATE_DEPOSIT, exchange.operate(MAKER, airdrop));
        market.assertRejected(RejectReason.DUPLICATE_DEPOSIT, exchange.adapt(MAKER, c -> c.deposit(USD, 1, 77)));
    }

    private Response depositConverted(final int asset, final long scale) {
        return exchange.adapt(MAKER, c -> {
            c.next()
                    .depositWithReference()
                    .assetId(asset)
                    .amount(1)
                    .scale(scale)
                    .depositId()
                    .w0(78);
            return c.message();
        });
    }

    private Response withdraw(final String amount, final String beneficiary) {
        return exchange.trade(MAKER, c -> {
            c.next()
                    .requestWithdrawalWithBeneficiary()
                    .assetId(USD)
                    .amount(d(amount))
                    .address("DE89")
                    .beneficiary(beneficiary);
            return c.message();
        });
    }

    private Response place(final long account, final Side side) {
        final Response response = exchange.trade(
                account, c -> c.newOrder(9, side, OrderType.LIMIT, TimeInForce.GTC, d("10"), d("1"), ""));
        accept(response);
        return response;
    }
}
