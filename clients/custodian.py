"""Your own custody, such as a bank, as the exchange's books see it.

Pays what waits, for ever: replace pay() and is_paid().
To report a deposit: python3 custodian.py ID ACCOUNT ASSET AMOUNT
"""

import hashlib
import hmac
import json
import os
import sys
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

URL = os.environ.get("LEDGER_URL", "http://localhost:9061")
SECRET = Path(os.environ["CUSTODIAN_SECRET_FILE"]).read_text().strip()


def ask(method: str, path: str, body: dict[str, str] | None = None) -> Any:
    """Every request can be sent again: under the same id it takes effect once."""
    text = json.dumps(body) if body else ""
    now = str(int(time.time() * 1000))
    signed = f"{now}\n{method}\n{path}\n{text}".encode()
    signature = hmac.new(SECRET.encode(), signed, hashlib.sha256).hexdigest()
    headers = {"X-Timestamp": now, "X-Signature": signature}
    request = urllib.request.Request(URL + path, text.encode() or None, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def pay(withdrawal: dict[str, str]) -> str | None:
    """Pays once under withdrawal_id, even if asked again. Returns why it can never be paid; None if it was."""
    # The amount is in listed units. If the asset is listed in thousands or millions, send withdrawal["coins"].
    print(f"pay {withdrawal['amount']} {withdrawal['asset']} to {withdrawal['address']}", flush=True)
    return None


def is_paid(withdrawal: dict[str, str]) -> bool | None:
    """Looks a cancelled withdrawal up at the bank. None leaves it open, as when a payment is under way."""
    print(f"withdrawal {withdrawal['withdrawal_id']} is cancelled: was it paid?", flush=True)
    return None


def listed(resource: str) -> Iterator[dict[str, str]]:
    """Yields the withdrawals of a list. Each page is read just before its turn, so that it is fresh."""
    after = "0"
    while page := ask("GET", f"/custodian/{resource}?after={after}")["withdrawals"]:
        yield from page
        after = page[-1]["withdrawal_id"]


def report(withdrawal: dict[str, str], why_unpaid: str | None) -> None:
    """A report that fails must not hold up the others. Its withdrawal is listed again."""
    ended = {"status": "failed", "reason": why_unpaid} if why_unpaid else {"status": "completed"}
    try:
        ask("POST", f"/custodian/withdrawals/{withdrawal['withdrawal_id']}", ended)
    except OSError as failure:
        print(f"withdrawal {withdrawal['withdrawal_id']} is not reported: {failure}", file=sys.stderr)


if len(sys.argv) > 1:
    deposit = dict(zip(("id", "account", "asset", "amount"), sys.argv[1:], strict=True))
    print(ask("POST", "/custodian/deposits", deposit))
    sys.exit()
while True:
    try:
        for each in listed("withdrawals"):
            report(each, pay(each))
        for each in listed("cancels"):
            if (paid := is_paid(each)) is not None:
                report(each, None if paid else "cancelled")
    except OSError as failure:
        print(f"the exchange does not answer, trying again: {failure}", file=sys.stderr)
    time.sleep(2)
