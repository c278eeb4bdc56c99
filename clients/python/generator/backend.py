"""The build backend (PEP 517): completes a copy of the sources with generated code, and has Flit package it."""

import contextlib
import importlib
import shutil
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from method_writer import operations_module
from model import Model
from type_writer import TypeWriter

PROJECT = Path(__file__).resolve().parents[1]
REPOSITORY = PROJECT.parent.parent

# A source distribution has the generated code, so Flit alone can build it.
PLAIN_BUILD = """[build-system]
requires = ["flit_core>=3.12"]
build-backend = "flit_core.buildapi"

"""

# Not among the sources, so that the example bots can import unidatum.session from there without a build.
PACKAGE = '''"""A client of the exchange's REST and WebSocket APIs: start with Client or AsyncClient."""

from . import api
from .async_client import AsyncClient
from .client import Client
from .connection import AsyncConnection, Connection
from .errors import ExchangeError
from .rounding import round_price, round_quantity
from .stream import AsyncStream, Stream

__all__ = [
    "AsyncClient",
    "AsyncConnection",
    "AsyncStream",
    "Client",
    "Connection",
    "ExchangeError",
    "Stream",
    "api",
    "round_price",
    "round_quantity",
]
'''


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _build("build_wheel", Path(wheel_directory).resolve())


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    return _build("build_sdist", Path(sdist_directory).resolve())


def _build(hook: str, destination: Path) -> str:
    if not (REPOSITORY / "docs" / "openapi.yaml").is_file():
        sys.exit("unidatum is generated from docs/openapi.yaml: install it from the whole repository, or from a wheel")
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        _copy_sources(Path(folder))
        _generate(Path(folder, "src", "unidatum"))
        return str(getattr(importlib.import_module("flit_core.buildapi"), hook)(str(destination)))


def _copy_sources(folder: Path) -> None:
    shutil.copytree(PROJECT / "src", folder / "src", ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(REPOSITORY / "LICENSE", folder)
    version = ElementTree.parse(REPOSITORY / "pom.xml").findtext("{*}version")
    settings = (PROJECT / "pyproject.toml").read_text("utf-8")
    project = settings[settings.index("[project]") :].replace('"0.0.0"', f'"{version}"')
    (folder / "pyproject.toml").write_text(PLAIN_BUILD + project, "utf-8")


def _generate(package: Path) -> None:
    model = Model(REPOSITORY / "docs")
    types = TypeWriter(model)
    files = {
        "operations.py": operations_module(model, types, is_async=False),
        "async_operations.py": operations_module(model, types, is_async=True),
        # After the methods, which add the types of their arguments.
        "api.py": types.module(),
        "__init__.py": PACKAGE,
        "py.typed": "",
    }
    for name, text in files.items():
        (package / name).write_text(text, "utf-8")


if __name__ == "__main__":
    build_wheel(sys.argv[1])
