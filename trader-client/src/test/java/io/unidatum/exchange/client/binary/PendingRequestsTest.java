package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.ScriptedGateway.Session;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsEncoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionEncoder;
import io.unidatum.exchange.sbe.session.BalanceQueryDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateEncoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionEncoder;
import io.unidatum.exchange.sbe.session.OrderQueryDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateEncoder;
import io.unidatum.exchange.sbe.session.QueryResultEncoder;
import io.unidatum.exchange.sbe.session.ReferenceDataQueryDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.IOException;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests a client's window, its queries, and the responses that consist of several frames. */
class PendingRequestsTest extends ScriptedFixture {
    private final BinaryClientContext ctx = new BinaryClientContext();

    @Test
    void shouldTakeCommandsThatReduceRiskBeyondAFullWindowUpToTheirOwnBound() throws Exception {
        logOn(ctx.windowSize(1));
        assertThat(submit(CommandEncoder::newOrder)).isTrue();
        assertThat(submit(CommandEncoder::newOrder)).isFalse();
        assertThat(submit(command -> command.massQuote().quotesCount(1).next())).isFalse();

        assertThat(submit(command -> command.massQuote().quotesCount(0))).isTrue();
        for (int inFlight = 2; inFlight < 2 * ScriptedGateway.WINDOW; inFlight++) {
            assertThat(submit(CommandEncoder::massCancel)).isTrue();
        }
        assertThat(submit(CommandEncoder::massCancel)).isFalse();
    }

    @Test
    void shouldReportACancelThatCouldNotBeSentInTimeAndNeverSendIt() throws Exception {
        launch(ctx);
        final CommandEncoder cancel = new CommandEncoder().newRequestId();
        cancel.massCancel();
        client.submit(cancel, 1, heard);
        heard.expect("NO_EFFECT NULL_VAL");

        final Session session = first.logOn();
        submit(CommandEncoder::newOrder);

        session.expect(new NewOrderDecoder());
    }

    @Test
    void shouldKeepTheValidUntilOfACommandThatItSendsAgain() throws Exception {
        final Session broken = logOn(ctx);
        submit(CommandEncoder::newOrder);
        final long validUntil = broken.expect(new NewOrderDecoder()).header().validUntil();
        broken.hangUp();

        assertThat(second.logOn().expect(new NewOrderDecoder()).header().validUntil())
                .isEqualTo(validUntil);
    }

    @Test
    void shouldPassTheLevelsOfEachQuoteInABatchToItsListener() throws Exception {
        final Session session = logOn(ctx);
        final CommandEncoder batch = new CommandEncoder(new UnsafeBuffer(new byte[1024]), 0);
        for (int market = 1; market <= 2; market++) {
            final MassQuoteEncoder quote = batch.requestId(0, market).massQuote();
            quote.instrumentId(market).flags().reportLevels(true);
            quote.quotesCount(1).next();
            batch.wrap(batch.buffer(), batch.offset() + batch.length());
        }
        final Heard other = new Heard();
        client.submitBatch(batch.buffer(), 0, batch.offset(), TIMEOUT_NS, heard, other);

        assertThat(session.expect(new BatchDecoder()).count()).isEqualTo(2);
        session.send(new CommandOutcomeEncoder(), outcome -> outcome.requestIdLow(1))
                .send(new CommandOutcomeEncoder(), outcome -> outcome.requestIdLow(2))
                .send(new QuoteResultsEncoder(), levels -> levels.requestIdLow(1)
                        .levelsCount(0))
                .send(new QuoteResultsEncoder(), levels -> levels.requestIdLow(2)
                        .levelsCount(0));

        heard.expect("outcome 1", "levels 1");
        other.expect("outcome 2", "levels 2");
    }

    @Test
    void shouldRepeatAQueryAfterAReconnectAndKeepItsResultApartFromEvents() throws Exception {
        final Session broken = logOn(ctx);
        final Heard result = new Heard();
        client.queryOrder("mm-1", TIMEOUT_NS, result);
        broken.hangUp();

        final Session next = second.logOn();
        final OrderQueryDecoder query = next.expect(new OrderQueryDecoder());
        beginResult(next, query.requestIdHigh(), query.requestIdLow(), 1);
        next.send(new OrderUpdateEncoder(), order -> order.orderId(1))
                .send(new OrderUpdateEncoder(), order -> order.orderId(2));

        assertThat(query.clientOrderId()).isEqualTo("mm-1");
        result.expect("order 1", "complete 9");
        heard.expect("order 2");
    }

    @Test
    void shouldFailAQueryThatIsRefusedCutShortOrUnanswered() throws Exception {
        final Session session = logOn(ctx);
        client.queryOpenOrders(TIMEOUT_NS, heard);
        final OrderQueryDecoder refused = session.expect(new OrderQueryDecoder());
        session.reject(refused.requestIdHigh(), refused.requestIdLow(), RejectCode.READ_NOT_PERMITTED);
        heard.expect("failed READ_NOT_PERMITTED");

        client.queryBalances(TIMEOUT_NS, heard);
        final BalanceQueryDecoder cut = session.expect(new BalanceQueryDecoder());
        beginResult(session, cut.requestIdHigh(), cut.requestIdLow(), 2);
        session.send(new BalanceUpdateEncoder(), balance -> balance.assetId(1)).hangUp();
        heard.expect("balance 1", "failed NULL_VAL");

        client.queryOrder(1, 0, heard);
        heard.expect("failed NULL_VAL");
    }

    @Test
    void shouldBoundItsQueries() throws Exception {
        launch(ctx.followReferenceData(true));
        for (int i = 0; i < Queries.MAX_IN_FLIGHT; i++) {
            assertThat(client.queryReferenceData(TIMEOUT_NS, heard)).isTrue();
        }
        assertThat(client.queryBalances(TIMEOUT_NS, heard)).isFalse();
    }

    @Test
    void shouldLeaveAGatewayThatIsTooOld() throws Exception {
        launch(ctx);
        submit(CommandEncoder::massCancel);

        first.awaitLogon().accept(Handshake.MIN_SCHEMA_VERSION - 1);

        second.logOn().expect(new MassCancelDecoder());
    }

    @Test
    void shouldFollowReferenceDataInEverySession() throws Exception {
        logOn(ctx.followReferenceData(true)).hangUp();

        final Session session = second.logOn();
        final ReferenceDataQueryDecoder query = session.expect(new ReferenceDataQueryDecoder());
        beginResult(session, query.requestIdHigh(), query.requestIdLow(), 1);
        session.send(new AssetDefinitionEncoder(), asset -> asset.name("BTC"))
                .send(new MarketDefinitionEncoder(), market -> market.symbol("BTC/USD"));

        assertThat(query.subscribe()).isEqualTo(BooleanType.TRUE);
        heard.expect("asset BTC", "market BTC/USD");
    }

    private boolean submit(final Consumer<CommandEncoder> encoding) {
        final CommandEncoder command = new CommandEncoder().newRequestId();
        encoding.accept(command);
        return client.submit(command, TIMEOUT_NS, heard);
    }

    private static void beginResult(final Session session, final long high, final long low, final int count)
            throws IOException {
        session.send(
                new QueryResultEncoder(),
                result ->
                        result.requestIdHigh(high).requestIdLow(low).sequence(9).count(count));
    }
}
