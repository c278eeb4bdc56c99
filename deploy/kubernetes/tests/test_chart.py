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
OPERATORS_GROUPS = ("postgresql.cnpg.io", "pgbackrest.cnpg.opera.com", "cert-manager.io", "monitoring.coreos.com")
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
    "prometheus": {},
    **{peer: {"app": peer} for peer in ("outside-vault", "custodian", "back-end", "reports")},
}
MONITORING = {"matchLabels": {"kubernetes.io/metadata.name": "monitoring"}}
OWN_DATABASE = "postgres.host=db,postgres.backup.bucket="


def of_kind(kind: str, manifests: list[Manifest] = MANIFESTS) -> dict[str, Manifest]:
    """Returns the specifications of one kind, by their names without the release."""
    return {
        each["metadata"]["name"].removeprefix("exchange-"): each["spec"] for each in manifests if each["kind"] == kind
    }


def settings(process: str) -> dict[str, str]:
    return {each["name"]: each.get("value") for each in OURS[process]["env"]}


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
            each.get("namespaceSelector") == {}
            or (each.get("namespaceSelector") == MONITORING and peer == "prometheus")
            or ("podSelector" in each and selects(each["podSelector"], peer))
            for each in peers
        ) and any(
            each.get("port", port) <= port <= each.get("endPort", each.get("port", port))
            and each.get("protocol", "TCP") == protocol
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
        own_database = render("--set", f"{OWN_DATABASE},postgres.caSecret=ca,settings.DECOIN_NODE_URL=none")
        self.assertNotIn("Cluster", [each["kind"] for each in own_database])
        self.assertNotIn("exchange-decoin-gate", [each["metadata"]["name"] for each in own_database])
        for manifest in MANIFESTS + [each for each in own_database if each not in MANIFESTS]:
            if not manifest["apiVersion"].startswith(OPERATORS_GROUPS):
                with self.subTest(kind=manifest["kind"], name=manifest["metadata"]["name"]):
                    kubernetes_validate.validate(manifest, "1.34", strict=True)

    def test_has_no_gate_unless_a_decoin_node_is_named(self) -> None:
        manifests = render("--set", "settings.DECOIN_NODE_URL=")
        self.assertNotIn("exchange-decoin-gate", [each["metadata"]["name"] for each in manifests])
        self.assertNotIn("DECOIN_GATE_URL", str(manifests))

    def test_refuses_values_that_are_missing_or_misspelt(self) -> None:
        for value, message in {
            "publicName=": "publicName",
            OWN_DATABASE: "postgres.caSecret",
            "postgres.host=db,postgres.caSecret=ca": "needs CloudNativePG",
            "postgres.backup.endpoint=": "postgres.backup.endpoint",
            "postgres.backup.bucket=,postgres.recovery.enabled=true": "needs postgres.backup.bucket",
            "processes.vault.replicas=2": "vault.replicas",
            "processes.vault.storage=": "vault.storage",
            "peers.internal[0].cidr=10.77.0.4/32": "cidr",
            "restoreStage=all": "restoreStage",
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
                ours = {setting for setting in settings(name) if not setting.startswith("PGBACKREST_")}
                self.assertLessEqual(ours, known)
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
        internal = set(OURS) - {"webhooks"} | {"redis", "outside-vault"}
        self.assertEqual(reaching("node", 9001, "UDP"), internal)
        self.assertEqual(reaching("ledger", 9061), internal | {"custodian", "back-end", "prometheus"})
        self.assertEqual(reaching("redis", 6379), internal)
        self.assertEqual(reaching("gateway", 8000), internal | {"balancer", "prometheus"})
        self.assertEqual(
            reaching("postgres", 5432),
            {"gateway", "ledger", "accounts", "backups", "desk", "operator", "setup", "postgres", "reports"},
        )
        self.assertLessEqual({"stranger", "webhooks"}, reaching("balancer", 8000))

    def test_opens_the_vault_to_the_journal_and_the_ledger_only(self) -> None:
        self.assertEqual(reaching("vault", 9091), {"ledger", "operator", "prometheus"})
        self.assertEqual(reaching("vault", 40000, "UDP"), {"node"})
        self.assertIn("node", reaching("outside-vault", 40000, "UDP"))

    def test_lets_prometheus_reach_postgres_and_the_balancer(self) -> None:
        for target, port in (("postgres", 9187), ("balancer", 8405), ("balancer", 9115)):
            self.assertEqual(reaching(target, port) - {target}, {"prometheus"})

    def test_connects_the_vault_and_the_networks(self) -> None:
        self.assertRegex(settings("ledger")["VAULT_URL"], r"^http://exchange-vault-0\..*:9091$")
        readers = {name for name in OURS if "NETWORKS_FILE" in settings(name)}
        self.assertEqual(readers, {"ledger", "vault", "operator", "setup"})
        changed = of_kind("StatefulSet", render("--set", "networks=second"))
        restarted = {name for name, spec in of_kind("StatefulSet").items() if spec != changed[name]}
        self.assertEqual(restarted, readers - {"setup"})

    def test_renames_the_job_whenever_it_must_run_again(self) -> None:
        self.assertEqual(render(), MANIFESTS)
        for value in ("image.tag=next", "settings.LOG_LEVEL=debug", "processes.operator.secrets=new"):
            with self.subTest(value):
                self.assertNotEqual(of_kind("Job", render("--set", value)).keys(), of_kind("Job").keys())

    def test_keeps_redundant_pods_on_separate_machines(self) -> None:
        for name in ("node", "gateway", "market-data", "ledger", "accounts", "operator", "balancer"):
            with self.subTest(name):
                (rule,) = PODS[name]["spec"]["affinity"]["podAntiAffinity"][
                    "requiredDuringSchedulingIgnoredDuringExecution"
                ]
                self.assertEqual({pod for pod in LABELS if selects(rule["labelSelector"], pod)}, {name})
        self.assertEqual(len(settings("gateway")["ACCOUNTS_STATUS"].split(",")), 2)

    def test_never_rolls_the_nodes_without_the_guard(self) -> None:
        for option, strategy in {
            "--kube-version=1.30.0": "RollingUpdate",
            "--kube-version=1.29.9": "OnDelete",
            "--set=updateGuard=false": "OnDelete",
        }.items():
            with self.subTest(option):
                manifests = render(option)
                bindings = of_kind("ValidatingAdmissionPolicyBinding", manifests).values()
                is_guarded = "exchange-node" in {each["paramRef"]["name"] for each in bindings}
                self.assertEqual(of_kind("StatefulSet", manifests)["node"]["updateStrategy"]["type"], strategy)
                self.assertEqual(is_guarded, strategy == "RollingUpdate")

    def test_protects_postgres_from_stale_and_absent_replicas(self) -> None:
        postgres = of_kind("Cluster")["postgres"]["postgresql"]
        self.assertEqual(postgres["synchronous"], {"method": "any", "number": 1, "failoverQuorum": True})
        self.assertEqual(postgres["parameters"]["max_slot_wal_keep_size"], "16GB")

    def test_gives_postgres_locks_for_daily_partitions(self) -> None:
        parameters = of_kind("Cluster")["postgres"]["postgresql"]["parameters"]
        self.assertEqual(parameters["max_locks_per_transaction"], "1024")

    def test_lets_a_rehearsal_write_recovery_settings_into_a_base_backup(self) -> None:
        self.assertTrue(of_kind("Cluster")["postgres"]["postgresql"]["enableAlterSystem"])
        without_bucket = of_kind("Cluster", render("--set", "postgres.backup.bucket="))
        self.assertNotIn("enableAlterSystem", without_bucket["postgres"]["postgresql"])

    def test_runs_only_what_each_stage_of_a_restore_allows(self) -> None:
        for stage, expected in {
            "files": set(),
            "nodes": {"node"},
            "settlement": set(OURS) - {"accounts", "backups", "gateway", "operator", "setup"},
        }.items():
            with self.subTest(stage):
                manifests = render("--set", f"restoreStage={stage}")
                running = {
                    name
                    for name, spec in of_kind("StatefulSet", manifests).items()
                    if spec["replicas"] and spec["template"]["spec"]["containers"][0]["command"][0] != "bash"
                }
                self.assertEqual(running, expected)
                self.assertEqual(of_kind("Job", manifests), {})

    def test_renders_with_the_reused_values_of_an_older_release(self) -> None:
        added = "oneMachine updateGuard restoreStage networks peers processes.vault processes.desk postgres.backup"
        added += " postgres.recovery postgres.parameters postgres.failoverQuorum monitoring.blackboxImage"
        manifests = render(*(f"--set={value}=null" for value in added.split()))
        self.assertEqual(set(of_kind("StatefulSet", manifests)), set(of_kind("StatefulSet")) - {"vault", "desk"})
