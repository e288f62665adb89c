"""The laboratory in the page."""

import csv
import pathlib

from promise import test

STORED = pathlib.Path(__file__).resolve().parents[1] / "compatibility" / "lab" / "trials"


@test(link="#lab=failover&nodes=3&trials=5&limit=180&lang=en")
def a_link_opens_an_experiment_whose_trials_are_those_of_the_desktop(page):
    rows = csv.DictReader((STORED / "failover.csv").read_text(encoding="utf-8").splitlines())
    late = sum(row["nodes"] == "3" and float(row["value_ms"]) > 180 for row in rows)
    page.tells(f"{late} of 5 trials did not finish")
    page.ask("location.hash = '#lab=failover&preset=etcd&nodes=3&latency=0.2-2'")
    page.tells("Half of the outages end within 1.2")
    assert "election=1000-1900" in page.ask("return location.hash")
    page.rests()
