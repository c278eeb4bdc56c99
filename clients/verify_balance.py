"""Checks that your balances are in the exchange's signed totals. Its manual's "Proof of reserves" has the formats.

Without --file it asks EXCHANGE_URL, with EXCHANGE_KEY and EXCHANGE_SECRET.
"""

import argparse
import hashlib
import hmac
import json
import os
import re
import sys
import time
import urllib.request
from collections import Counter
from datetime import datetime
from typing import Any

STATEMENT = r"Proof of liabilities, version 1\nkey (\w+)\nnumber (\d+)\ntime (\S+)\nsequence (\d+)\nprevious \w{64}\n"
P, ORDER = 2**255 - 19, 2**252 + 27742317777372353535851937790883648493  # Ed25519, as in RFC 8032
D = -121665 * pow(121666, -1, P)


def require(condition: object, reason: str) -> None:
    if not condition:
        sys.exit(f"NOT PROVEN: {reason}")


def point(encoded: bytes) -> tuple[int, int]:
    odd, y = divmod(int.from_bytes(encoded, "little"), 2**255)
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    x = x if x * x % P == square else x * pow(2, (P - 1) // 4, P) % P
    require(len(encoded) == 32 and y < P and x * x % P == square, "the key or the signature is malformed")
    return (x if x % 2 == odd else P - x), y


def add(a: tuple[int, int], b: tuple[int, int]) -> tuple[int, int]:
    t = D * a[0] * b[0] * a[1] * b[1]
    return (a[0] * b[1] + b[0] * a[1]) * pow(1 + t, -1, P) % P, (a[1] * b[1] + a[0] * b[0]) * pow(1 - t, -1, P) % P


def times(n: int, a: tuple[int, int]) -> tuple[int, int]:
    return add(times(n // 2, add(a, a)), a if n % 2 else (0, 1)) if n else (0, 1)


def is_signed(key: bytes, message: bytes, signature: bytes) -> bool:
    r, s = signature[:32], int.from_bytes(signature[32:], "little")
    k = int.from_bytes(hashlib.sha512(r + key + message).digest(), "little") % ORDER
    return s < ORDER and times(s, point(b"\x58" + b"\x66" * 31)) == add(point(r), times(k, point(key)))


def units(amount: str) -> int:
    require(re.fullmatch(r"[0-9]+(\.[0-9]{1,8})?", amount), f"the amount {amount!r} is negative or malformed")
    whole, _, fraction = amount.partition(".")
    return int(whole + fraction.ljust(8, "0"))


def long(number: int) -> bytes:
    require(0 <= number < 2**63, "a number is out of range")
    return number.to_bytes(8, "big")


def fixed(digits: str, length: int) -> bytes:
    require(re.fullmatch("[0-9a-f]{2}" * length, digits), "a key, hash, salt or signature is malformed")
    return bytes.fromhex(digits)


def climb(leaf: Any, place: bytes, asset: str) -> tuple[int, str]:
    """The sum and the hash at the end of a leaf's path."""
    total = units(leaf["amount"])
    digest = hashlib.sha256(b"\0" + fixed(leaf["salt"], 16) + place + long(total) + asset.encode()).digest()
    for step in leaf["path"]:
        own, other = long(total) + digest, long(units(step["sum"])) + fixed(step["hash"], 32)
        digest = hashlib.sha256(b"\1" + (other + own if step["side"] == "left" else own + other)).digest()
        total += units(step["sum"])
    return total, digest.hex()


def fetch(path: str, account: int | None = None) -> Any:
    headers = {"X-Test-Account": str(account)} if account else {}
    if account and "EXCHANGE_KEY" in os.environ:
        now, secret = str(int(time.time() * 1000)), bytes.fromhex(os.environ["EXCHANGE_SECRET"])
        signature = hmac.new(secret, f"{now}\nGET\n{path}\n".encode(), "sha256").hexdigest()
        headers = {"X-API-Key": os.environ["EXCHANGE_KEY"], "X-Timestamp": now, "X-Signature": signature}
    url = os.environ.get("EXCHANGE_URL", "http://localhost:8000") + path
    with urllib.request.urlopen(urllib.request.Request(url, headers=headers), timeout=30) as response:
        return json.load(response)


def newest(account: int, query: str, may_retry: bool = True) -> Any:
    """The public statement comes first and has no number, so that the exchange cannot choose one for you."""
    published, proof = fetch("/api/v1/proof"), fetch("/api/v1/account/proof" + query, account)
    if published["statement"] == proof["statement"]:
        return proof
    require(may_retry, "the published statement differs")
    time.sleep(1.1)  # The next one may have come in between.
    return newest(account, query, False)


def verify(proof: Any, key: str, account: int, is_online: bool) -> dict[str, int]:
    """What is counted for the account, by asset."""
    text = proof["statement"]
    require(is_signed(fixed(key, 32), text.encode(), fixed(proof["signature"], 64)), "the signature is wrong")
    head = re.fullmatch(STATEMENT + r"((?:asset \S+ \S+ \w{64}\n)*)", text) or sys.exit("NOT PROVEN: unknown format")
    lines = [line.split() for line in head[5].splitlines()]
    roots = {asset: (units(total), root) for _, asset, total, root in lines}
    require(head[1] == key and len(roots) == len(lines), "the statement contradicts itself")
    age = time.time() - datetime.strptime(head[3], "%Y-%m-%dT%H:%M:%S%z").timestamp()
    require(not is_online or abs(age) <= 600, "the statement's time is more than ten minutes from your clock")
    counted = {}
    for each in proof["assets"]:
        asset = each["asset"]
        require(asset in roots and asset not in counted, "an asset is unknown or listed twice")
        for part, leaf in enumerate(each["leaves"]):
            end = climb(leaf, long(account) + long(int(head[4])) + bytes([part]), asset)
            require(end == roots[asset], f"a leaf of {asset} does not lead to the signed root")
        counted[asset] = sum(units(leaf["amount"]) for leaf in each["leaves"])
    print(f"Statement {head[2]} of {head[3]}, at sequence {head[4]}, counts for account {account}:")
    return counted


def show(amounts: dict[str, int]) -> None:
    print(*(f"{name} {value // 10**8}.{value % 10**8:08}" for name, value in amounts.items()), sep="\n")


def verify_firm(proof: Any, key: str, account: int, is_online: bool) -> dict[str, int]:
    """What is counted for the account and the sub-accounts in its proof together, by asset."""
    parts = [(account, proof["assets"]), *((int(sub["account"]), sub["assets"]) for sub in proof["sub_accounts"])]
    require(len(dict(parts)) == len(parts), "an account is listed twice")
    total: Counter[str] = Counter()
    for member, assets in parts:
        counted = verify({**proof, "assets": assets}, key, member, is_online)
        show(counted)
        total.update(counted)
    print("Check that all these accounts are yours. Together they have:")
    return total


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("key", help="the exchange's public key, from a source that you trust")
    parser.add_argument("account", type=int)
    parser.add_argument("owned", nargs="*", metavar="ASSET=AMOUNT", help="what must be counted")
    parser.add_argument("--file", type=argparse.FileType(), help="a saved proof")
    parser.add_argument("--firm", action="store_true", help="add the balances of your sub-accounts")
    args = parser.parse_args()
    found = json.load(args.file) if args.file else newest(args.account, "?firm=true" if args.firm else "")
    require(not args.firm or "sub_accounts" in found, "this is not the proof of a firm")
    balances = (verify_firm if args.firm else verify)(found, args.key, args.account, not args.file)
    show(balances)
    for name, _, owned in (each.partition("=") for each in args.owned):
        require(balances.get(name, 0) == units(owned), f"your {name} is not counted as {owned}")
    verdict = "SIGNED, but not compared with the published statement" if args.file else "PROVEN"
    print(verdict if args.owned else f"{verdict}. Check that these are your balances.")
