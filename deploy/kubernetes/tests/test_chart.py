"""What the chart renders, against Kubernetes' schemas, the exchange's own command and HAProxy."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

import kubernetes_validate
import yaml

HERE = Path(__file__).parent
CHART = [str(HERE.parent / "chart"), "--values", str(HERE / "everything.yaml")]
OPERATORS_GROUPS = ("postgresql.cnpg.io", "cert-manager.io", "monitoring.coreos.com")
Manifest = dict[str, Any]


def run(*command: str, env: dict[str, str] | None = None) -> str:
    result = subprocess.run(command, env=os.environ | (env or {}), capture_output=True, text=True, timeout=120)
    if result.returncode != 0:
        raise AssertionError(f"{' '.join(command)}: {result.stdout}{result.stderr}")
    return result.stdout


def render(*options: str) -> list[Manifest]:
    text = run("helm", "template", "exchange", *CHART, "--namespace", "exchange", *options)
    return [manifest for manifest in yaml.safe_load_all(text) if manifest]


MANIFESTS = render()
PODS = {
    manifest["spec"]["template"]["metadata"]["labels"]["app.kubernetes.io/component"]: manifest["spec"]["template"]
    for manifest in MANIFESTS
    if "template" in manifest.get("spec", {})
}
OURS = {name: pod["spec"]["containers"][0] for name, pod in PODS.items() if name not in ("balancer", "redis")}
LABELS = {name: pod["metadata"]["labels"] for name, pod in PODS.items()} | {
    "postgres": {"cnpg.io/cluster": "exchange-postgres"},
    "stranger": {},
}


def selects(selector: Manifest, pod: str) -> bool:
    labels = LABELS[pod]
    return selector.get("matchLabels", {}).items() <= labels.items() and all(
        labels.get(rule["key"]) in rule["values"] for rule in selector.get("matchExpressions", [])
    )


def lets(pod: str, direction: str, peer: str, port: int, protocol: str) -> bool:
    """Whether a pod's policies let a connection with another pod of the namespace pass."""
    policies = [
        manifest["spec"]
        for manifest in MANIFESTS
        if manifest["kind"] == "NetworkPolicy"
        and direction.title() in manifest["spec"]["policyTypes"]
        and selects(manifest["spec"]["podSelector"], pod)
    ]
    for rule in (rule for policy in policies for rule in policy.get(direction, [])):
        peers = rule.get("from") or rule.get("to") or [{"podSelector": {}}]
        ports = rule.get("ports") or [{"port": port, "protocol": protocol}]
        if any(
            each.get("namespaceSelector") == {} or "podSelector" in each and selects(each["podSelector"], peer)
            for each in peers
        ) and any(
            each["port"] <= port <= each.get("endPort", each["port"]) and each.get("protocol", "TCP") == protocol
            for each in ports
        ):
            return True
    return not policies


def reaching(target: str, port: int, protocol: str = "TCP") -> set[str]:
    return {
        source
        for source in LABELS
        if lets(source, "egress", target, port, protocol) and lets(target, "ingress", source, port, protocol)
    }


class ChartTest(unittest.TestCase):
    def test_passes_lint(self) -> None:
        run("helm", "lint", "--strict", *CHART)

    def test_fits_the_schemas_of_kubernetes(self) -> None:
        own_database = render("--set", "postgres.host=db,postgres.caSecret=ca,settings.DECOIN_NODE_URL=none")
        self.assertNotIn("Cluster", [each["kind"] for each in own_database])
        self.assertNotIn("exchange-decoin-gate", [each["metadata"]["name"] for each in own_database])
        for manifest in MANIFESTS + [each for each in own_database if each not in MANIFESTS]:
            if not manifest["apiVersion"].startswith(OPERATORS_GROUPS):
                with self.subTest(kind=manifest["kind"], name=manifest["metadata"]["name"]):
                    kubernetes_validate.validate(manifest, "1.34", strict=True)

    def test_refuses_values_that_are_missing_or_misspelt(self) -> None:
        for value, message in {
            "publicName=": "publicName",
            "settings.DECOIN_NODE_URL=": "name your DeCoin node",
            "postgres.host=db": "postgres.caSecret",
            "processes.gateway.replica=3": "replica",
        }.items():
            with self.subTest(value), self.assertRaisesRegex(AssertionError, f"(?s)Error.*{message}"):
                render("--set", value)

    def test_uses_settings_and_commands_that_exist(self) -> None:
        reference = run("exchange", "config", "--markdown")
        known = set(re.findall(r"(?m)^\| `(\w+)` \|", reference))
        commands = set(", ".join(re.findall(r"(?m)^Used by: (.*)\.$", reference)).split(", "))
        given: dict[str, str] = {}
        for name, container in OURS.items():
            with self.subTest(name):
                self.assertLessEqual({each["name"] for each in container["env"]}, known)
                program, *arguments = container.get("args", container["command"])
                self.assertTrue(program == "bash" or (HERE / "../../image/bin" / program).exists())
                self.assertTrue(program != "start" or arguments[0] in commands)
            given |= {each["name"]: each["value"] for each in container["env"] if "value" in each}
        self.assertEqual(given["MAX_ORDERS_PER_SECOND"], "1000000")
        self.assertEqual(given["SIGN_UP"], "false")

    def test_gives_the_ledger_a_seed_that_only_its_owner_can_read(self) -> None:
        root = self.enterContext(tempfile.TemporaryDirectory())
        mounts = {each["name"]: each["mountPath"] for each in OURS["ledger"]["volumeMounts"]}
        for path in mounts.values():
            Path(root + path).mkdir(parents=True, exist_ok=True)
        Path(root + mounts["secrets"], "custody.seed").touch(0o440)
        command = [word.replace(" /", f" {root}/") for word in OURS["ledger"]["command"]]
        self.assertEqual(run(*command, "stat", "--format=%a", f"{root}/data/secrets/custody.seed"), "600\n")

    def test_has_a_configuration_that_haproxy_accepts(self) -> None:
        (config,) = (each["data"]["haproxy.cfg"] for each in MANIFESTS if each["kind"] == "ConfigMap")
        self.assertNotIn("${INNER}", config)
        with tempfile.NamedTemporaryFile("w") as file:
            print(config, file=file, flush=True)
            run("haproxy", "-c", "-f", file.name, env={"TLS": "", "CONNECTIONS_PER_ADDRESS": "1000"})

    def test_closes_the_internal_network(self) -> None:
        internal = set(OURS) - {"webhooks"} | {"redis"}
        self.assertEqual(reaching("node", 9001, "UDP"), internal)
        self.assertEqual(reaching("ledger", 9061), internal)
        self.assertEqual(reaching("redis", 6379), internal)
        self.assertEqual(reaching("gateway", 8000), internal | {"balancer"})
        self.assertEqual(
            reaching("postgres", 5432), {"gateway", "ledger", "accounts", "backups", "operator", "setup", "postgres"}
        )
        self.assertLessEqual({"stranger", "webhooks"}, reaching("balancer", 8000))
