"""Chooses the proxy for requests and streams alike."""

import warnings
from urllib.parse import urlsplit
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
