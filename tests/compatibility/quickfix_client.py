"""QuickFIX in Python: places and cancels, is filled by another session, and has an OCO ended by its first fill."""

import base64
import hashlib
import hmac
import importlib.metadata
import os
import pathlib
import queue
import re
import tempfile
import time

import quickfix as fix

ROOT = pathlib.Path(__file__).resolve().parents[2]
HOST, PORT = os.environ.get("EXCHANGE_FIX", "127.0.0.1:8200").rsplit(":", 1)
KEYS = {
    "PYTHON": (os.environ["CLIENT_KEY"], os.environ["CLIENT_SECRET"]),
    "OTHER": (os.environ["OTHER_KEY"], os.environ["OTHER_SECRET"]),
}
TIMEOUT = 40


def settings(folder):
    """Those that docs/developers/fix-api.md shows, for two sessions that begin anew."""
    text = re.search(r"```ini\n(.*?)```", (ROOT / "docs" / "developers" / "fix-api.md").read_text(), re.DOTALL).group(1)
    text = re.sub(r"SocketConnectHost=.*", f"SocketConnectHost={HOST}", text)
    text = re.sub(r"SocketConnectPort=.*", f"SocketConnectPort={PORT}", text)
    text = re.sub(r"DataDictionary=", f"DataDictionary={ROOT}/", text)
    text = re.sub(r"FileStorePath=.*", f"FileStorePath={folder}", text)
    default, session = text.split("[SESSION]")
    file = pathlib.Path(folder, "client.cfg")
    default += "ResetOnLogon=Y\n"
    file.write_text(default + "".join("[SESSION]" + session.replace("=FIRST", f"={name}") + "\n" for name in KEYS))
    return fix.SessionSettings(str(file))


class Trader(fix.Application):
    """Signs each log-on, and keeps what each session is told."""

    def __init__(self):
        super().__init__()
        self.logged_on = set()
        self.told = {name: queue.Queue() for name in KEYS}

    def onCreate(self, session):
        pass

    def onLogon(self, session):
        self.logged_on.add(session.getSenderCompID().getString())

    def onLogout(self, session):
        pass

    def toAdmin(self, message, session):
        header = message.getHeader()
        if header.getField(35) != "A":
            return
        key, secret = KEYS[header.getField(49)]
        signed = "\x01".join(["A"] + [header.getField(tag) for tag in (49, 56, 34, 52)])
        digest = hmac.new(bytes.fromhex(secret), signed.encode(), hashlib.sha256).digest()
        signature = base64.b64encode(digest).decode()
        for tag, value in ((553, key), (95, str(len(signature))), (96, signature)):
            message.setField(fix.StringField(tag, value))

    def fromAdmin(self, message, session):
        if message.isSetField(58):
            print(message.toString().replace("\x01", "|"))

    def toApp(self, message, session):
        pass

    def fromApp(self, message, session):
        fields = {}
        for field in message.toString().split("\x01")[:-1]:
            tag, value = field.split("=", 1)
            fields.setdefault(int(tag), value)
        self.told[session.getSenderCompID().getString()].put(fields)

    def send(self, name, kind, fields, orders=()):
        message = fix.Message()
        message.getHeader().setField(fix.MsgType(kind))
        for tag, value in fields.items():
            message.setField(fix.StringField(tag, str(value)))
        for order in orders:
            group = fix.Group(73, 11)
            for tag, value in order.items():
                group.setField(fix.StringField(tag, str(value)))
            message.addGroup(group)
        fix.Session.sendToTarget(message, fix.SessionID("FIX.4.4", name, "SPOT"))

    def hear(self, name, **expected):
        """The next message that has these fields, such as t150="0"."""
        while True:
            fields = self.told[name].get(timeout=TIMEOUT)
            if all(fields.get(int(tag[1:])) == value for tag, value in expected.items()):
                return fields


def trade(trader):
    run = str(time.time_ns())
    price = 50 + int(time.time()) % 20
    buy = {55: "DECUSD", 54: 1, 40: 2, 38: 2, 44: price}
    sell = {**buy, 54: 2, 38: 1}

    trader.send("PYTHON", "D", {11: "a" + run, **buy})
    assert trader.hear("PYTHON", t11="a" + run, t150="0")[39] == "0"
    trader.send("OTHER", "D", {11: "b" + run, **sell})
    assert float(trader.hear("PYTHON", t11="a" + run, t150="F")[32]) == 1
    trader.send("PYTHON", "F", {11: "c" + run, 41: "a" + run, 55: "DECUSD", 54: 1})
    assert trader.hear("PYTHON", t11="c" + run, t150="4")[14] == "1"

    limit = {11: "d" + run, **sell, 44: price + 5}
    stop = {11: "e" + run, 55: "DECUSD", 54: 2, 40: 3, 38: 1, 99: price - 5}
    trader.send("PYTHON", "E", {25014: "l" + run, 1385: 1}, [limit, stop])
    trader.hear("PYTHON", t11="e" + run, t150="0")
    trader.send("OTHER", "D", {11: "f" + run, **buy, 38: 1, 44: price + 5})
    trader.hear("PYTHON", t11="d" + run, t150="F")
    trader.hear("PYTHON", t11="e" + run, t150="C")
    assert trader.hear("PYTHON", t35="N", t429="5")[25014] == "l" + run


def main():
    with tempfile.TemporaryDirectory() as folder:
        trader, config = Trader(), settings(folder)
        initiator = fix.SocketInitiator(trader, fix.FileStoreFactory(config), config)
        initiator.start()
        try:
            deadline = time.time() + TIMEOUT
            while len(trader.logged_on) < len(KEYS):
                assert time.time() < deadline, "no log-on"
                time.sleep(0.1)
            trade(trader)
        finally:
            initiator.stop()
    print("ok quickfix", importlib.metadata.version("quickfix"), "(Python)")


main()
