"""A server in front of the exchange that redirects to it."""

import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from fixtures import SYMBOL, client
from unidatum import Client

PATIENCE_SECONDS = 30


class Redirection(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.send_response_only(HTTPStatus.TEMPORARY_REDIRECT)
        self.send_header("Location", client.url.replace("http", "ws", 1) + self.path)
        self.send_header("Content-Length", "0")
        self.end_headers()


class RedirectTest(unittest.TestCase):
    def test_opens_a_stream_where_it_is_redirected(self) -> None:
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Redirection))
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(server.shutdown)
        calls = self.enterContext(ThreadPoolExecutor(1))
        redirected = self.enterContext(closing(Client(f"http://127.0.0.1:{server.server_port}")))
        stream = self.enterContext(closing(redirected.watch_ticker(SYMBOL)))

        self.assertEqual(calls.submit(next, stream).result(PATIENCE_SECONDS)["type"], "ticker")
