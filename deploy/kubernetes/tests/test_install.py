"""The order in which 'install' works, with stand-ins for kubectl and for helm's upgrade."""

import base64
import hashlib
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).parent
# Node 1 leads. A pod that was deleted has the new revision.
KUBECTL = """#!/bin/bash
shift 2
case "$*" in
    "get secret "*) cat "$CLUSTER/$3" 2>/dev/null || true ;;
    explain*) cat "$CLUSTER/fields" ;;
    "get clusters."*) cat "$CLUSTER/image" ;;
    "patch --local "*) cat >/dev/null; echo exchange-node 100Gi ;;
    *volumeClaimTemplates*) cat "$CLUSTER/size" ;;
    "get persistentvolumeclaims "*) echo claim/0 claim/1 ;;
    patch*--dry-run=server) ! grep -q "$2" "$CLUSTER/breaks" ;;
    "get jobs "*) cat "$CLUSTER/job" ;;
    "get statefulset/exchange-backups "*.metadata.name*) echo exchange-backups ;;
    "get statefulset/exchange-decoin-gate "*.metadata.name*) echo exchange-decoin-gate ;;
    *"containers[0].image"*) cat "$CLUSTER/running" 2>/dev/null || true ;;
    *bin/pg_dump*) [[ $* == */15/* ]] ;;
    *"preflight backups") cat "$CLUSTER/preflight"; exit 1 ;;
    *"start status") cat "$CLUSTER/status"; grep -q 'is healthy' "$CLUSTER/status" ;;
    *"start upgrade --check") [ ! -e "$CLUSTER/set-up" ] || cp "$CLUSTER/set-up" "$CLUSTER/leader"
        echo "what the check has found"; exit "$(cat "$CLUSTER/check")" ;;
    *"start upgrade --yes") echo "upgrade the data" >>"$CLUSTER/log" ;;
    *.replicas*) cat "$CLUSTER/replicas" ;;
    "get pod/"*) if grep -q "delete pod ${2#pod/}" "$CLUSTER/log"; then echo new; else echo old; fi ;;
    *updateRevision*) echo new ;;
    "get statefulsets,"*) echo statefulset/exchange-gateway ;;
    "exec exchange-node-2 "*) [ ! -s "$CLUSTER/health" ] || { cat "$CLUSTER/health"; exit; } ;;&
    "exec exchange-node-1 "*) cat "$CLUSTER/leader" ;;
    "exec exchange-node-"*) grep -q "$2" "$CLUSTER/breaks" && grep -q "delete pod $2" "$CLUSTER/log" \\
        || echo '{"status":"UP","role":"FOLLOWER","lastSequence":7}' ;;
    apply* | label*) cat >/dev/null ;;
    patch* | delete* | rollout*) echo "$1 $2 $3" >>"$CLUSTER/log" ;;
esac
"""
HELM = f"""#!/bin/bash
[ "$1" = upgrade ] || exec {shutil.which("helm")} "$@"
{shutil.which("helm")} template "${{@:3}}" | tee "$CLUSTER/manifests" \\
    | grep -c OnDelete | sed 's/^/upgrade /' >>"$CLUSTER/log"
sed -n 's/^ *imageName: //p' "$CLUSTER/manifests" >>"$CLUSTER/images"
"""


def health(role: str, version: int, known_version: int) -> str:
    versions = f'"encodingVersion":{version},"knownEncodingVersion":{known_version}'
    return f'{{"status":"UP","role":"{role}","lastSequence":7,{versions}}}'


class InstallTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(HERE / "everything.yaml", self.folder / "values.yaml")
        self.secrets = self.folder / "secrets"
        (self.secrets / "bucket").mkdir(parents=True)
        for name in ("access-key-id", "secret-access-key"):
            (self.secrets / "bucket" / name).write_text("credential\n")
        (self.secrets / "backups").mkdir()
        (self.secrets / "backups/backup.key").write_text("a key\n")
        (self.secrets / "backups/backup.key.confirmed").write_text(hashlib.sha256(b"a key").hexdigest())
        state = {"log": "", "breaks": "", "size": "100Gi", "fields": "failoverQuorum", "image": "", "health": ""}
        state |= {"job": "", "status": "The exchange is healthy.", "replicas": "2", "leader": health("LEADER", 14, 14)}
        for name, text in {"kubectl": KUBECTL, "helm": HELM, **state}.items():
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o700)

    def install(self, **settings: str) -> tuple[str, list[str]]:
        """Returns its last words if it fails, and what it did to the cluster."""
        env = {"PATH": f"{self.folder}:{os.environ['PATH']}", "CLUSTER": str(self.folder), "START_TIMEOUT_S": "1"}
        env |= settings
        command = [HERE / "../install", self.folder]
        result = subprocess.run(command, env=os.environ | env, input="", capture_output=True, text=True, timeout=120)
        return result.stderr if result.returncode else "", (self.folder / "log").read_text().splitlines()

    def test_renews_readers_then_followers_then_the_leader(self) -> None:
        nodes = [f"delete pod exchange-node-{i}" for i in (0, 2, 1)]
        self.assertEqual(self.install(), ("", ["upgrade 1", "rollout status statefulset/exchange-gateway", *nodes]))
        self.assertTrue((self.folder / "secrets/webhooks/webhooks.secret").exists())
        self.assertIn("failoverQuorum: true", (self.folder / "manifests").read_text())

    def test_changes_nothing_beside_a_node_that_is_too_old(self) -> None:
        (self.folder / "health").write_text('{"status":"DEGRADED","encodingVersion":12,"knownEncodingVersion":12}')
        problem, done = self.install()
        self.assertIn("exchange-node-2 is too old", problem)
        self.assertIn("upgrade to 0.6.0 first", problem)
        self.assertEqual(done, [])

    def test_changes_nothing_if_the_exchange_would_lose_its_decoin_node(self) -> None:
        values = self.folder / "values.yaml"
        values.write_text(values.read_text().replace('DECOIN_NODE_URL: "http://10.77.0.9:11080", ', ""))
        problem, done = self.install()
        self.assertIn("settings.DECOIN_NODE_URL is not set", problem)
        self.assertEqual(done, [])

    def test_changes_nothing_beside_an_older_build_below_the_lowest_served_version(self) -> None:
        (self.folder / "leader").write_text(health("LEADER", 12, 13))
        problem, done = self.install()
        self.assertIn("but the exchange is at 12", problem)
        self.assertEqual(done, [])

    def test_upgrades_beside_a_node_that_is_replaying_old_data(self) -> None:
        (self.folder / "leader").write_text(health("LEADER", 13, 13))
        (self.folder / "health").write_text(health("FOLLOWER", 3, 13))
        self.assertEqual(self.install()[0], "")

    def prepare_old_data(self, status_of_check: int) -> None:
        (self.folder / "leader").write_text(health("LEADER", 8, 14))
        (self.folder / "check").write_text(str(status_of_check))

    def test_upgrades_old_data_after_confirmation_and_before_it_waits_for_the_gateways(self) -> None:
        self.prepare_old_data(3)
        problem, done = self.install()
        self.assertIn("CONFIRM_UPGRADE=true", problem)
        self.assertNotIn("upgrade the data", done)
        problem, done = self.install(CONFIRM_UPGRADE="true")
        self.assertEqual(problem, "")
        self.assertLess(done.index("upgrade the data"), done.index("rollout status statefulset/exchange-gateway"))

    def test_leaves_old_data_alone_if_the_check_fails(self) -> None:
        self.prepare_old_data(1)
        problem, done = self.install(CONFIRM_UPGRADE="true")
        self.assertIn("cannot be upgraded yet", problem)
        self.assertNotIn("upgrade the data", done)

    def test_asks_nothing_about_a_new_exchange(self) -> None:
        self.prepare_old_data(0)
        self.assertEqual(self.install()[0], "")

    def test_does_not_take_a_set_up_in_progress_for_an_unfinished_upgrade(self) -> None:
        self.prepare_old_data(3)
        (self.folder / "leader").write_text(health("LEADER", 1, 14))
        (self.folder / "set-up").write_text(health("LEADER", 14, 14))
        problem, done = self.install()
        self.assertEqual(problem, "")
        self.assertNotIn("upgrade the data", done)

    def test_leaves_the_upgrade_of_restored_data_to_the_restore(self) -> None:
        self.prepare_old_data(1)
        (self.folder / "replicas").write_text("0")
        self.assertEqual(self.install()[0], "")

    def test_stops_at_a_node_that_does_not_come_back(self) -> None:
        (self.folder / "breaks").write_text("exchange-node-0")
        problem, done = self.install()
        self.assertIn("exchange-node-0 is not well", problem)
        self.assertEqual(done[2:], ["delete pod exchange-node-0"])

    def test_never_replaces_the_seed_of_a_running_exchange(self) -> None:
        for process in ("ledger", "vault", "backups"):
            with self.subTest(process):
                secret = self.folder / f"exchange-{process}"
                secret.write_bytes(base64.b64encode(b"0123abcd\n"))
                problem, done = self.install()
                secret.unlink()
                self.assertIn(f"{process}: bring its folder back", problem)
                self.assertEqual(done, [])

    def test_gives_the_vault_and_the_page_keys_of_their_own_once(self) -> None:
        def files() -> dict[str, bytes]:
            return {str(file.relative_to(self.secrets)): file.read_bytes() for file in self.secrets.glob("*/*")}

        self.assertEqual(self.install()[0], "")
        first = files()
        self.assertEqual(first["vault/vault.secret"], first["ledger/vault.secret"])
        self.assertNotEqual(first["desk/operator.key"], first["operator/operator.key"])
        self.assertIn("payout_key", (self.folder / "vault-keys.txt").read_text())
        self.assertEqual(self.install()[0], "")
        self.assertEqual(files(), first)

    def test_grows_the_claims_before_it_upgrades(self) -> None:
        (self.folder / "size").write_text("50Gi")
        problem, done = self.install()
        growth = ["patch claim/0 --patch", "patch claim/1 --patch", "delete statefulset exchange-node"]
        self.assertEqual((problem, done[:4]), ("", [*growth, "upgrade 1"]))

    def test_changes_nothing_if_one_claim_cannot_grow(self) -> None:
        (self.folder / "size").write_text("50Gi")
        (self.folder / "breaks").write_text("claim/1")
        problem, done = self.install()
        self.assertIn("claim/1 cannot be resized to 100Gi", problem)
        self.assertEqual(done, [])

    def test_upgrades_under_an_operator_without_failover_quorum(self) -> None:
        (self.folder / "fields").write_text("method number")
        self.assertEqual(self.install()[0], "")
        self.assertNotIn("failoverQuorum", (self.folder / "manifests").read_text())

    def test_changes_the_image_of_postgres_after_its_parameters(self) -> None:
        old = "ghcr.io/cloudnative-pg/postgresql:15"
        new = f"{old}-standard-bookworm"
        for running, applied in (old, [old, new]), (new, [new]):
            with self.subTest(running):
                (self.folder / "image").write_text(running)
                (self.folder / "images").write_text("")
                self.assertEqual(self.install()[0], "")
                self.assertEqual((self.folder / "images").read_text().split(), applied)

    def prepare_setup_job_without_bucket(self) -> None:
        values = self.folder / "values.yaml"
        values.write_text(values.read_text().replace("bucket: backups", "bucket: ''"))
        (self.folder / "job").write_text("job/exchange-setup")

    def test_fails_if_postgres_is_too_new_for_its_dumps(self) -> None:
        self.prepare_setup_job_without_bucket()
        (self.folder / "preflight").write_text("FAILED  clock: wrong\nOK      pg_dump: can read the whole database\n")
        self.assertEqual(self.install()[0], "")
        (self.folder / "preflight").write_text("FAILED  pg_dump: pg_dump must have PostgreSQL's major version 16\n")
        self.assertIn("every backup will fail", self.install()[0])

    def test_changes_nothing_if_the_running_image_cannot_dump_its_server(self) -> None:
        self.prepare_setup_job_without_bucket()
        (self.folder / "preflight").write_text("OK      PostgreSQL: version 16 at db\n")
        (self.folder / "running").write_text("registry.example.com/exchange:0.6.0")
        problem, done = self.install()
        self.assertIn("has no pg_dump 16", problem)
        self.assertEqual(done, [])

    def test_changes_nothing_until_a_copy_of_a_new_backup_key_is_confirmed(self) -> None:
        (self.secrets / "backups/backup.key").write_text("another key\n")
        problem, done = self.install()
        self.assertIn("no copy of the backup key is confirmed", problem)
        self.assertEqual(done, [])

    def test_fails_for_a_lost_process_but_not_for_a_degraded_one(self) -> None:
        self.prepare_setup_job_without_bucket()
        (self.folder / "preflight").write_text("OK      pg_dump: can read the whole database\n")
        (self.folder / "status").write_text("The exchange is not healthy, but all its processes are serving.")
        self.assertEqual(self.install()[0], "")
        (self.folder / "status").write_text("The exchange is not healthy.")
        self.assertIn("does not work", self.install()[0])

    def test_cluster_test_refuses_to_run_without_a_context(self) -> None:
        (self.folder / "kubectl").write_text(f"#!/bin/sh\necho called >>{self.folder}/log")
        env = {"PATH": f"{self.folder}:{os.environ['PATH']}", "IMAGE": "exchange:test", "HOST_ADDRESS": "127.0.0.1"}
        result = subprocess.run([HERE / "../test-cluster"], env=env, capture_output=True, text=True, timeout=120)
        self.assertEqual(result.returncode, 1)
        self.assertIn("CONTEXT=", result.stderr)
        self.assertEqual((self.folder / "log").read_text(), "")
