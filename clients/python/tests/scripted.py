"""A server for the responses that a healthy exchange cannot be made to give."""

import json
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

Reply = tuple[int, object]


def refusal(status: int, code: str) -> Reply:
    return status, {"error": {"code": code, "message": "scripted"}}


@contextmanager
def scripted(respond: Callable[[BaseHTTPRequestHandler], Reply], now: Callable[[], float] = time.time) -> Iterator[str]:
    """Yields the server's address. It tells the time by itself."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, body = (200, {"timestamp": int(now() * 1000)}) if self.path == "/api/v1/time" else respond(self)
            self.send_response_only(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            if body is not None:
                self.wfile.write(json.dumps(body).encode())

        do_POST = do_PUT = do_DELETE = do_CONNECT = do_GET

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
