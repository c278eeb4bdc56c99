"""Python loads this into each client: one that asks for any host but the exchange's ends at once."""

import os
import sys
from urllib.parse import urlsplit

ALLOWED = {None, "", "localhost", "127.0.0.1", "::1", "0.0.0.0"}
ALLOWED |= {urlsplit(os.environ.get(name, "")).hostname for name in ("EXCHANGE_REST", "EXCHANGE_WS")}


def check(event, arguments):
    if event == "socket.getaddrinfo":
        host = arguments[0]
    elif event == "socket.connect" and isinstance(arguments[1], tuple):
        host = arguments[1][0]
    else:
        return
    host = host.decode() if isinstance(host, bytes) else host
    if host not in ALLOWED:
        message = f"clients: asked for {host}: its address is missing in docs/developers/clients.md"
        print(message, file=sys.stderr, flush=True)
        os._exit(3)


sys.addaudithook(check)
