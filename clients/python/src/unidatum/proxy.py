"""Chooses the proxy for requests and streams alike."""

import base64
import warnings
from urllib.parse import unquote, urlsplit
from urllib.request import getproxies, proxy_bypass


def proxy_for(url: str) -> str | None:
    """Follows HTTPS_PROXY and NO_PROXY. Plain HTTP goes direct, since a proxy could read its signed requests."""
    address = urlsplit(url)
    proxy = getproxies().get("https") if address.scheme == "https" else None
    if not proxy or proxy_bypass(address.netloc):
        return None
    if "://" not in proxy:
        return f"http://{proxy}"
    if not proxy.startswith("http://"):
        warnings.warn("HTTPS_PROXY is ignored: it must begin with http://", stacklevel=3)
        return None
    return proxy


def login_headers(proxy: str) -> dict[str, str]:
    """The headers that log in with the name and password in the proxy's address."""
    address = urlsplit(proxy)
    login = base64.b64encode(unquote(f"{address.username}:{address.password or ''}").encode()).decode()
    return {"Proxy-Authorization": f"Basic {login}"} if address.username else {}


def without_login(proxy: str) -> str:
    """The address as an error may show it."""
    return f"http://{urlsplit(proxy).netloc.rpartition('@')[2]}"
