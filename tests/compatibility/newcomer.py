"""Knows nothing but an address: finds the manual, takes the account that it offers, trades, and reads its fill.

python3 newcomer.py ADDRESS
"""

import json
import re
import shlex
import sys
from decimal import Decimal
from typing import Any
from urllib.request import Request, urlopen

address = sys.argv[1]


def read(request: Request | str) -> str:
    with urlopen(request, timeout=60) as response:
        return str(response.read().decode())


def section(title: str) -> str:
    return manual.split(f"\n## {title}\n")[1].split("\n## ")[0]


manual = read(f"{address}/llms.txt")
for link in re.findall(r"]\((/[^)#]*)", manual):
    assert read(address + link), f"{link} is empty"
offer = re.search(r"header `([\w-]+): (\d+)`.* \d+ to (\d+)", section("Get an account"), re.DOTALL)
if offer is None:
    sys.exit(section("Get an account"))
# The last account: others use the first, and an order does not trade with one of its own account.
shown, mine = f"{offer[1]}: {offer[2]}", f"{offer[1]}: {offer[3]}"

known: dict[str, Any] = {}
for remark, command in re.findall(r"^# (.*)\n(curl .*)", section("Trade and read your fill"), re.MULTILINE):
    _, _, url, *options = shlex.split(command.replace(shown, mine))
    given = dict(zip(options[::2], options[1::2], strict=True))
    body = json.loads(given["-d"]) if "-d" in given else None
    if body and remark.startswith("If there are no asks"):
        if known["asks"]:
            continue
        body["price"] = str(max([Decimal(body["price"]), *(Decimal(price) + 1 for price, _ in known["bids"])]))
    request = Request(url.replace("$EXCHANGE_URL", address), json.dumps(body).encode() if body else None)
    if "-H" in given:
        request.add_header(*given["-H"].split(": "))
    answer = json.loads(read(request))
    known |= {"order": answer} if body and given["-H"] == mine else answer

fill = next(fill for fill in known["fills"] if fill["order_id"] == known["order"]["order_id"])
print(f"account {known['account']}: {fill['side']} {fill['quantity']} {fill['symbol']} at {fill['price']}")
