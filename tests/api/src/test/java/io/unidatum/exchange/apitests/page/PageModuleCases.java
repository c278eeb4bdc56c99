package io.unidatum.exchange.apitests.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Unit tests of the page's JavaScript modules, run in the browser. */
abstract class PageModuleCases extends PageCases {
    @BeforeEach
    void openPage() {
        browser.open(url(""));
    }

    /** A snapshot of the account raises a fill event without a fill, and can arrive before the list of markets. */
    @Test
    void shouldRecordNoFillForASnapshotBeforeAMarketIsKnown() {
        assertThat(browser.use("holdings.js", """
                const idle = { on() {} };
                const listeners = {};
                const account = { on: (event, listener) => (listeners[event] = listener) };
                const holdings = new module.Holdings(idle, {}, idle, account);
                listeners.fill(null);
                clearTimeout(holdings.timer);
                return holdings.fills.length;
                """)).isEqualTo(0L);
    }

    /**
     * Each row has the input, and its value in locales with a decimal point and a decimal comma. Ambiguous input is
     * refused.
     */
    @Test
    void shouldReadNumbersInEveryLocale() {
        final String numbers = """
                0,125 | 0.125 | 0.125
                0.125 | 0.125 | 0.125
                ,5 | 0.5 | 0.5
                1,25 | 1.25 | 1.25
                1,250 | refused | 1.25
                1.250 | 1.25 | refused
                1250,125 | 1250.125 | 1250.125
                1,234.5 | 1234.5 | 1234.5
                1.234,5 | 1234.5 | 1234.5
                1,234,567 | 1234567 | 1234567
                12,34,567.8 | 1234567.8 | 1234567.8
                1 250,125 | 1250.125 | 1250.125
                1’250 | 1250 | 1250
                ١٬٢٥٠٫٥ | 1250.5 | 1250.5
                ०.१६९ | 0.169 | 0.169
                ０．１２５ | 0.125 | 0.125
                12 5 | refused | refused
                0,125,000 | refused | refused
                1² | refused | refused
                1e5 | refused | refused
                """;
        final Object read = browser.use("decimal.js", """
                const read = (typed, sign) => {
                  try { return module.text(module.read(typed, sign)); } catch { return 'refused'; }
                };
                return `%s`.replace(/^(.*?) [|].*$/gm,
                  (line, typed) => [typed, read(typed, '.'), read(typed, ',')].join(' | '));
                """.formatted(numbers));

        assertThat(read).isEqualTo(numbers);
    }

    @Test
    void shouldNameTheDaysOfTheExchangeEverywhere() {
        browser.moveTo("America/Los_Angeles");
        final Object day = browser.use(
                "chart/options.js", "return module.startOf({ start: '2026-05-01T00:00:00.000000Z' }, 86400);");
        browser.moveTo("");

        assertThat(day).isEqualTo("May 1, 2026 (UTC)");
    }

    @Test
    void shouldReportAnOrdersFillsBeforeItsCancellation() {
        final Object told = browser.use("news.js", """
                const source = { on() {} };
                const news = new module.News(source, source, { termsOf() {} });
                const before = { order_id: '7', symbol: 'DEC/USD', side: 'sell', type: 'limit', status: 'new',
                  quantity: '10', filled_quantity: '0', average_price: null };
                const order = { ...before, status: 'cancelled', cancel_reason: 'user',
                  filled_quantity: '4', average_price: '100', fills: [{ price: '100', quantity: '4' }] };
                news.open('7');
                return news.own(Promise.resolve(order), [before]).then(() => {
                  news.take({ before, order });
                  news.flush();
                  return news.list.map(({ message }) => message).join();
                });
                """);

        assertThat(told).isEqualTo("Sold 4 DEC/USD at 100.");
    }

    @Test
    void shouldNotReportAnEmptyTradeListBeforeLoadingEnds() {
        final Object said = browser.use("market.js", """
                const market = new module.Market(null, { on() {}, want() {} });
                const list = Object.assign(document.createElement('trade-list'), { market });
                const say = () => {
                  list.draw();
                  return list.textContent.match(/Loading|No trades yet/)?.[0];
                };
                list.build();
                market.choose('DEC/USD');
                const before = say();
                market.takeTrades({ symbol: 'DEC/USD', snapshot: true, trades: [] });
                const after = say();
                market.choose('BTC/USD');
                return [before, after, say()].join(', ');
                """);

        assertThat(said).isEqualTo("Loading, No trades yet, Loading");
    }

    @Test
    void shouldKeepTheBellsListsUntilLogOut() {
        final Object lengths = browser.use("news.js", """
                const listeners = {};
                const source = { isOpen: true, person: '7', on(topic, listener) { listeners[topic] ??= listener; } };
                const news = new module.News(source, source, {});
                const visit = (account) => {
                  listeners.change();
                  listeners.open(account);
                  return news.list.length;
                };
                for (const account of ['7', '8']) {
                  visit(account);
                  news.add({ id: account, message: 'A deposit', kind: 'done' });
                }
                const loggedIn = [visit('7'), visit('8')];
                document.hasFocus = () => true;
                source.isOpen = false;
                listeners.change();
                source.isOpen = true;
                return [...loggedIn, visit('7'), visit('8')].join();
                """);

        assertThat(lengths).isEqualTo("1,1,0,0");
    }

    @Test
    void shouldRebuildARowsButtonsOnlyWhenTheyChange() {
        final Object seen = browser.use("table.js", """
                const build = ({ action }) => [new Text(action)];
                const table = new module.Table('', [{ build, variant: ({ action }) => action }], () => 'one row');
                const [first, second, third] = ['Change', 'Change', 'Cancel'].map((action) => {
                  table.show([{ action }]);
                  return table.rows.querySelector('td').firstChild;
                });
                return `${first === second} ${third.data}`;
                """);

        assertThat(seen).isEqualTo("true Cancel");
    }

    @Test
    void shouldNotRepeatARequestForAnotherAccount() {
        final Object outcome = browser.use("api.js", """
                const session = { name: 'first' };
                const api = new module.Api(session);
                const askers = [];
                api.once = async () => {
                  askers.push(session.name);
                  session.name = 'second';
                  throw { status: 504 };
                };
                return api.post('/', {}).catch((error) => `${error.code} ${askers}`);
                """);

        assertThat(outcome).isEqualTo("IN_DOUBT first");
    }

    @Test
    void shouldComputeIndicatorsProfitAndSheets() {
        assertThat(browser.use("chart/indicators.js", """
                        const closes = [10, 12, 11, 14];
                        return [module.sma(closes, 2), module.ema(closes, 3), module.rsi(closes, 2),
                          module.vwap({ times: [0, 60, 86400], volume: [1, 3, 2], turnover: [10, 42, 40] })]
                          .map((line) => line.map((value) => value?.toFixed(1) ?? '-').join(' ')).join(', ');
                        """))
                .isEqualTo("- 11.0 11.5 12.5, - - 11.0 12.5, - - 66.7 88.9, 10.0 13.0 20.0");
        // A deposit of 100 does not count as profit. The 2 DEC bought at 10, for a fee of 1, rise to 15.
        assertThat(browser.use("portfolio.js", """
                        const one = 100000000n;
                        const entry = (s, kind, asset, amount) => ({ time: new Date(s * 1000), kind, asset, amount });
                        const entries = [entry(15, 'fee', 'USD', '-1'), entry(15, 'trade', 'USD', '-20'),
                          entry(15, 'trade', 'DEC', '2'), entry(5, 'deposit', 'USD', '100')];
                        const worth = (amount, asset, at) => amount * (asset === 'USD' ? 1n : at > 20000 ? 15n : 10n);
                        return module.curve([['USD', 79n * one], ['DEC', 2n * one]], entries, [0, 1e4, 2e4, 3e4], worth)
                          .map(({ value, profit }) => `${value / one} ${profit / one}`).join(', ');
                        """)).isEqualTo("0 0, 100 0, 99 -1, 109 9");
        // A bitcoin deposited at 105, on a day that opened at 100, does not count as profit either.
        assertThat(browser.use("portfolio.js", """
                        const time = new Date(Date.now() - 1000).toISOString();
                        const candle = (ms) => ({ start: new Date(Date.parse(time) - Date.parse(time) % ms),
                          open: '100', close: '105' });
                        const api = { get: async (path) => ({ sequence: 1, balances: [{ asset: 'BTC', total: '1' }],
                          entries: [{ time, kind: 'deposit', asset: 'BTC', amount: '1' }],
                          candles: [candle(path.includes('interval=1m') ? 60000 : 86400000)] }) };
                        const market = { symbols: new Map([['BTC/USD', { base: 'BTC', quote: 'USD' }]]),
                          tickers: new Map([['BTC/USD', { last_price: '105' }]]) };
                        return module.askCurve(api, market, '1d', 365).then((draw) => draw().at(-1))
                          .then(({ value, profit }) => `${value / 100000000n} ${profit}`);
                        """)).isEqualTo("105 0");
        // The portfolio requests its chart on the open event, but only if the account is already known.
        assertThat(browser.use("account.js", """
                        const source = { on() {} };
                        const account = new module.Account(source, { get: async () => null }, source);
                        let isKnown;
                        account.on('open', () => { isKnown = account.isKnown; });
                        account.takeSnapshot({ account: '7', balances: [], orders: [], sequence: 1 });
                        return isKnown;
                        """)).isEqualTo(true);
        assertThat(browser.use(
                        "download.js",
                        "return module.csv(['a', 'b'], [{ a: '-1.5', b: '=1+\"2\"' }]).split(/\\r\\n/);"))
                .isEqualTo(List.of("\"a\",\"b\"", "\"-1.5\",\"'=1+\"\"2\"\"\"", ""));
    }
}
