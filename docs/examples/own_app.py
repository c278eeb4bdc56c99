"""Opens two accounts, credits them, and makes one trade for each line of input. Records every trade exactly once.

Usage: python3 own_app.py
It needs the command `exchange` with the operator's settings, and the back end's and the custodian's secrets.
"""

import hashlib
import hmac
import json
import os
import sqlite3
import subprocess
import sys
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Iterable
from pathlib import Path
from typing import Any

LEDGER_URL = os.environ.get("LEDGER_URL", "http://localhost:9061")
EXCHANGE_URL = os.environ.get("EXCHANGE_URL", "http://localhost:8000")
BACK_END_SECRET = Path(os.environ["BACK_END_SECRET_FILE"]).read_bytes().strip()
CUSTODIAN_SECRET = Path(os.environ["CUSTODIAN_SECRET_FILE"]).read_bytes().strip()
CONSUMER = "own-app"

Json = dict[str, Any]


def call(method: str, server: str, path: str, secret: bytes, body: Json | None = None, api_key: str = "") -> Json:
    """Signs a request, and repeats it while its outcome is unknown."""
    text = json.dumps(body) if body else ""
    headers = {"X-API-Key": api_key, "Idempotency-Key": str(uuid.uuid4())} if api_key else {}
    # The exchange recognises a repeated order for 14 s. The other requests can be repeated at any time.
    deadline = time.monotonic() + (14 if api_key else 120)
    problem = ""
    while time.monotonic() < deadline:
        now = str(int(time.time() * 1000))
        signed = [now, method, path, *([headers["Idempotency-Key"]] if api_key else []), text]
        signature = hmac.new(secret, "\n".join(signed).encode(), hashlib.sha256).hexdigest()
        headers |= {"X-Timestamp": now, "X-Signature": signature}
        request = urllib.request.Request(server + path, text.encode() or None, headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=40) as response:
                return dict(json.load(response))
        except urllib.error.HTTPError as error:
            problem = error.read().decode()
            # A gateway learns of a new key a moment after the ledger adapter may.
            if error.code not in (429, 502, 503, 504) and not (api_key and error.code == 401):
                sys.exit(f"{method} {path} is refused: {problem}")
        except OSError as error:
            problem = str(error)
        time.sleep(0.2)
    sys.exit(f"{method} {path} has no known outcome, so look it up before you send it again: {problem}")


def sign_up(customer: str, asset: str, amount: str) -> Json:
    """Returns the customer's API key. A second run gets the same account and key, and credits nothing."""
    path = f"/back-end/accounts/{customer}"
    account = call("PUT", LEDGER_URL, path, BACK_END_SECRET)["account"]
    deposit = {"id": f"welcome-{customer}", "account": account, "asset": asset, "amount": amount}
    call("POST", LEDGER_URL, "/custodian/deposits", CUSTODIAN_SECRET, deposit)
    print(f"{customer} has account {account}", flush=True)
    return call("PUT", LEDGER_URL, f"{path}/keys/app", BACK_END_SECRET, {"permissions": ["read", "trade"]})


def place(key: Json, side: str) -> Json:
    order = {"symbol": "ETH/USD", "side": side, "type": "limit", "quantity": "0.1", "price": "3000"}
    return call("POST", EXCHANGE_URL, "/api/v1/orders", bytes.fromhex(key["secret"]), order, key["api_key"])


def open_store() -> sqlite3.Connection:
    store = sqlite3.connect("own_app.db")
    store.execute("CREATE TABLE IF NOT EXISTS trades (trade_id INTEGER PRIMARY KEY, sequence, price, quantity)")
    return store


def stored_sequence(store: sqlite3.Connection) -> int:
    """The position is part of each trade's row, so no crash can separate the two."""
    return int(store.execute("SELECT coalesce(max(sequence), 0) FROM trades").fetchone()[0])


def record(events: Iterable[str], store: sqlite3.Connection, until: int) -> None:
    """Stores everybody's trades, up to the event with the sequence `until`."""
    for line in events:
        event = json.loads(line)
        if event.get("afterGap"):
            sys.exit("the exchange was restored: see 'exchange manual trade-feed'")
        if event["event"] == "Trade":
            trade = event["fields"]
            with store:
                row = (trade["tradeId"], event["sequence"], trade["price"], trade["quantity"])
                store.execute("INSERT INTO trades VALUES (?, ?, ?, ?)", row)
            print(f"stored trade {trade['tradeId']}", flush=True)
        if event["sequence"] >= until:
            return
    sys.exit("the feed has ended: run this program again")


def consumer(*options: str) -> None:
    command = ["exchange", "admin", "consumer", CONSUMER, *options]
    result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    # An earlier run may have registered the consumer, and ended before its first trade.
    if result.returncode != 0 and "ALREADY_EXISTS" not in result.stderr:
        sys.exit(result.stderr)


def main() -> None:
    store = open_store()
    if stored_sequence(store) == 0:
        consumer("--register")
    seller = sign_up("alice", "ETH", "100")
    buyer = sign_up("bob", "USD", "1000000")
    follow = ["exchange", "journal", "follow", "--after", str(stored_sequence(store))]
    with subprocess.Popen(follow, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as feed:
        try:
            print("Press Enter for a trade, and Ctrl-D to stop. Kill the leader at any time.", flush=True)
            for _ in sys.stdin:
                place(seller, "sell")
                record(feed.stdout or [], store, until=place(buyer, "buy")["sequence"])
        finally:
            feed.terminate()
    consumer("--acknowledge", str(stored_sequence(store)))


if __name__ == "__main__":
    main()
