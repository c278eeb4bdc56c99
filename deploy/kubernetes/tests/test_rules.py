"""The alert rules of two releases in one Prometheus, evaluated by promtool."""

import shutil
import tempfile
import unittest
from pathlib import Path

import yaml
from test_chart import of_kind, render, run


@unittest.skipUnless(shutil.which("promtool"), "promtool is missing")
class RulesTest(unittest.TestCase):
    def check(self, series: dict[str, int], query: str, expected: dict[str, int]) -> None:
        """Compares a query's result after two minutes of these constant series."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for namespace in ("production", "staging"):
            rules = of_kind("PrometheusRule", render("--namespace", namespace))["exchange"]
            (folder / f"{namespace}.rules").write_text(yaml.safe_dump(rules))
        samples = [{"labels": labels, "value": value} for labels, value in expected.items()]
        case = {
            "interval": "5s",
            "input_series": [{"series": name, "values": f"{value}+0x30"} for name, value in series.items()],
            "promql_expr_test": [{"expr": query, "eval_time": "2m", "exp_samples": samples}],
        }
        test = {"rule_files": ["*.rules"], "evaluation_interval": "10s", "tests": [case]}
        (folder / "test.yml").write_text(yaml.safe_dump(test))
        run("promtool", "test", "rules", str(folder / "test.yml"))

    def test_does_not_count_the_leader_of_another_release(self) -> None:
        self.check(
            {'exchange_node_role{exchange="staging/exchange", job="node", state="LEADER"}': 1},
            'count by (exchange) (ALERTS{alertname="NoLeader", alertstate="firing"})',
            {'{exchange="production/exchange"}': 1},
        )

    def test_watches_the_volumes_of_its_own_release(self) -> None:
        own = ("exchange-postgres-2", "data-exchange-backups-0", "data-exchange-vault-0")
        self.check(
            {
                f'kubelet_volume_stats_{metric}_bytes{{namespace="production", persistentvolumeclaim="{claim}"}}': size
                for claim in (*own, "data-exchange-other-node-0")
                for metric, size in (("available", 1), ("capacity", 100))
            },
            'group by (exchange, mountpoint) (ALERTS{mountpoint!=""})',
            {f'{{exchange="production/exchange", mountpoint="{claim}"}}': 1 for claim in own},
        )
