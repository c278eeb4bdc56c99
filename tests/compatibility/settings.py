"""The settings that docs/developers/clients.md shows, with the addresses and keys that run-clients found."""

import json
import os
import pathlib
import re

MANUAL = pathlib.Path(__file__).resolve().parents[2] / "docs" / "developers" / "clients.md"
REST = os.environ["EXCHANGE_REST"]
WEBSOCKET = os.environ["EXCHANGE_WS"]
KEY, SECRET = os.environ["CLIENT_KEY"], os.environ["CLIENT_SECRET"]
OTHER_KEY, OTHER_SECRET = os.environ["OTHER_KEY"], os.environ["OTHER_SECRET"]


def shown(title, key=KEY, secret=SECRET):
    """The first example under a title of the manual."""
    example = re.search(rf"^## {title}\n.*?```\w+\n(.*?)```", MANUAL.read_text(), re.DOTALL | re.MULTILINE).group(1)
    example = example.replace("http://localhost:8000", REST).replace("ws://localhost:8765", WEBSOCKET)
    return example.replace('"KEY"', f'"{key}"').replace('"SECRET"', f'"{secret}"')


def ccxt_settings(key=KEY, secret=SECRET):
    return json.loads(shown("ccxt", key, secret))


def assert_here(addresses, ours=(REST, WEBSOCKET)):
    """None of the addresses that a client knows is the original exchange's."""
    for address in addresses.values():
        if isinstance(address, dict):
            assert_here(address, ours)
        else:
            assert address.startswith(ours), f"{address} is missing in {MANUAL.name}"


if __name__ == "__main__":
    # For clients in other languages.
    print(json.dumps([ccxt_settings(), ccxt_settings(OTHER_KEY, OTHER_SECRET)]))
