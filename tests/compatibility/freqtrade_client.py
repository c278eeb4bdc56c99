"""freqtrade, in dry run and then with real orders: it must buy and sell again by itself."""

import json
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import time

import ccxt
from settings import OTHER_KEY, OTHER_SECRET, ccxt_settings, shown

HERE = pathlib.Path(__file__).parent
SYMBOL = "DEC/USD"
SECONDS = 180


def exchange_config():
    config = json.loads(shown("freqtrade"))
    config["exchange"]["ccxt_config"] = ccxt_settings()
    return config


def config(folder, is_dry):
    book = {"price_side": "other", "use_order_book": True, "order_book_top": 1}
    return {
        "dry_run": is_dry,
        "initial_state": "running",
        "db_url": f"sqlite:///{folder}/trades.sqlite",
        "max_open_trades": 1,
        "stake_currency": "USD",
        "stake_amount": 250,
        "trading_mode": "spot",
        "cancel_open_orders_on_exit": True,
        "entry_pricing": book,
        "exit_pricing": book,
        "pairlists": [{"method": "StaticPairList"}],
        "internals": {"process_throttle_secs": 2},
        **exchange_config(),
    }


def closed_trades(database):
    """Trades that were bought and sold again, each with both orders filled."""
    if not database.exists():
        return 0
    with sqlite3.connect(f"file:{database}?mode=ro", uri=True) as tables:
        try:
            question = "SELECT count(*) FROM trades WHERE is_open = 0 AND close_profit IS NOT NULL"
            return tables.execute(question).fetchone()[0]
        except sqlite3.OperationalError:
            return 0


def command(home, folder, name, *options):
    settings = ["--config", folder / "config.json", "--userdir", folder]
    return [home / "bin" / "freqtrade", name, *settings, *options]


def run(home, is_dry):
    folder = home / ("dry" if is_dry else "real")
    folder.mkdir(parents=True, exist_ok=True)
    database = folder / "trades.sqlite"
    database.unlink(missing_ok=True)
    (folder / "config.json").write_text(json.dumps(config(folder, is_dry)))
    log = folder / "log"
    with log.open("w") as output:
        bot = subprocess.Popen(
            command(home, folder, "trade", "--strategy", "BuyAndSell", "--strategy-path", HERE),
            stdout=output,
            stderr=subprocess.STDOUT,
        )
        try:
            deadline = time.monotonic() + SECONDS
            while closed_trades(database) == 0:
                if bot.poll() is not None or time.monotonic() > deadline:
                    print(log.read_text()[-4000:])
                    raise AssertionError(f"freqtrade made no trade, see {log}")
                time.sleep(1)
        finally:
            bot.terminate()
            bot.wait(60)
    print("ok freqtrade,", "dry run" if is_dry else "real orders")


def first_closed_candle(client):
    """Awaits a second candle, because freqtrade discards the last one, and returns the time of the first."""
    deadline = time.monotonic() + SECONDS
    while len(candles := client.fetch_ohlcv(SYMBOL, "1m", 0, 2)) < 2:
        assert time.monotonic() < deadline, candles
        time.sleep(1)
    return candles[0][0]


def download(home, first):
    """The candles of a pair that freqtrade does not know yet, from the first one on."""
    folder = home / "download"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    (folder / "config.json").write_text(json.dumps(config(folder, True)))
    subprocess.run(
        command(home, folder, "download-data", *"--timeframes 1m --new-pairs-days 30 --data-format-ohlcv json".split())
        + ["--pairs", SYMBOL],
        check=True,
        capture_output=True,
        text=True,
    )
    candles = json.loads(next(folder.rglob("*1m.json")).read_text())
    assert candles[0][0] == first, (candles[0], first)
    print("ok freqtrade, a new pair's candles")


def main():
    home = pathlib.Path(sys.argv[1]).resolve()
    client, other = ccxt.binance(ccxt_settings()), ccxt.binance(ccxt_settings(OTHER_KEY, OTHER_SECRET))
    for exchange in client, other:
        exchange.load_markets()
        if exchange.fetch_open_orders(SYMBOL):
            exchange.cancel_all_orders(SYMBOL)
    # Candles begin with a first trade; then there is somebody to trade with.
    other.create_order(SYMBOL, "limit", "sell", 500, 100)
    client.create_order(SYMBOL, "limit", "buy", 1, 100)
    other.create_order(SYMBOL, "limit", "buy", 500, 99.9)
    try:
        download(home, first_closed_candle(client))
        run(home, is_dry=True)
        before = len(client.fetch_my_trades(SYMBOL))
        run(home, is_dry=False)
        assert len(client.fetch_my_trades(SYMBOL)) >= before + 2
    finally:
        other.cancel_all_orders(SYMBOL)


main()
