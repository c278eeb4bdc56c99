"""Another exchange of ours on this machine, with ports and a data folder of its own, that a test can kill."""

import contextlib
import os
import pathlib
import re
import signal
import socket
import subprocess
import time

LAUNCHER = pathlib.Path(__file__).resolve().parents[2] / "tools/cli/target/exchange/bin/exchange"
PORTS = "REST WS BINARY FIX POSTGRES REDIS MARKET_DATA MARKET_DATA_STATUS LEDGER_STATUS ACCOUNTS".split()
PORTS += ["ETHEREUM_DEVNET", "VAULT"]
# The cluster's members take the first 30, and some parts those after their own.
FIRST_NAMED, SPACING = 40, 4
COUNT = FIRST_NAMED + SPACING * len(PORTS)


def free_ports():
    """The first of a row, below those that Linux hands out by itself."""
    for first in range(7000, 8000 - COUNT, COUNT):
        with contextlib.suppress(OSError):
            for port in range(first, first + COUNT):
                for kind in socket.SOCK_STREAM, socket.SOCK_DGRAM:
                    with socket.socket(type=kind) as probe:
                        probe.bind(("127.0.0.1", port))
            return first
    raise OSError(f"no {COUNT} free ports in a row between 7000 and 8000")


class SecondExchange:
    def __init__(self, folder):
        first = free_ports()
        self.console = folder / "console.txt"
        (folder / "settings").touch()
        # Nothing of the first exchange's settings.
        self.environment = {name: os.environ[name] for name in ("PATH", "HOME", "JAVA_HOME") if name in os.environ}
        self.environment |= {f"{name}_PORT": str(first + FIRST_NAMED + SPACING * i) for i, name in enumerate(PORTS)}
        self.environment |= {
            "EXCHANGE_ENV_FILE": str(folder / "settings"),
            "DATA_DIR": str(folder / "data"),
            "CLUSTER_BASE_PORT": str(first),
            "CLUSTER_HOSTS": "127.0.0.1",
            "DECOIN_NODE_URL": "none",
            "ENABLE_TEST_ACCOUNTS": "true",
            "EXCHANGE_JAVA_OPTS": "-XX:TieredStopAtLevel=1",
        }
        self.url = f"http://127.0.0.1:{self.environment['REST_PORT']}"
        self.launcher = None

    def start(self):
        with self.console.open("w") as console:
            self.launcher = subprocess.Popen([LAUNCHER, "run"], env=self.environment, stdout=console, stderr=console)
        deadline = time.monotonic() + 240
        while "The exchange is ready" not in self.console.read_text():
            assert self.launcher.poll() is None and time.monotonic() < deadline, self.console.read_text()
            time.sleep(0.5)

    def new_key(self, account):
        printed = subprocess.check_output([LAUNCHER, "admin", "api-key", account], env=self.environment, text=True)
        return re.findall(r"^(?:X-API-Key|secret): *(\S+)", printed, re.MULTILINE)

    def kill(self):
        """kill -9 of the launcher and of all that descends from it."""
        table = subprocess.check_output(["ps", "-e", "-o", "pid=,ppid="], text=True)
        parents = [tuple(map(int, line.split())) for line in table.splitlines()]
        family = [self.launcher.pid]
        for member in family:
            family += [pid for pid, parent in parents if parent == member]
        for pid in family:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        self.launcher.wait()

    def close(self):
        if self.launcher and self.launcher.poll() is None:
            self.launcher.terminate()
            self.launcher.wait()
