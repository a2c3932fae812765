#!/usr/bin/env python3
"""A black-box exam of emergency routing: how often is the destination right?

tests/README.md describes it.
"""

import argparse
import os
import signal
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from desk import Desk
from oracle import RULES, Oracle
from region import (
    SENDERS,
    Night,
    Patient,
    Ward,
    draw_night,
    read_patients,
)
from sample_cluster import running


def examine(desk: Desk, patient: Patient, night: Night) -> Iterator[tuple[str, str, str]]:
    """For each way of submitting the patient: its name, the broken rule or "", and the details."""
    oracle = Oracle(patient, night)

    def show(*wards: Ward | str | None) -> str:
        return ", ".join(
            f"{w} {oracle.time(w)} min{' full' * (w in night.full)}"
            if isinstance(w, Ward)
            else w or "nothing"
            for w in wards
        )

    typed, placed = desk.type(patient), desk.refer(patient)
    for way, got in ("typed", typed), ("structured", placed):
        rule, better = (
            (got if got in RULES else "", []) if isinstance(got, str) else oracle.judge(got)
        )
        # Two acceptable answers may differ if they are for different kinds of bed.
        differ = (
            isinstance(got, Ward)
            and placed
            and got.hospital != placed.hospital
            and got.area == placed.area
        )
        if placed and differ and not rule and not oracle.judge(placed)[0]:
            rule, better = "disagree", [placed]
        better = better or [ward for ward in oracle.acceptable if not oracle.judge(ward)[0]]
        yield way, rule, f"got {show(got)}\tacceptable {show(*better[:3])}"


# Every structured request must be right, and this share of the typed ones.
TYPED_PERCENT_MIN = 99


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cupo", help="the path of the binary")
    parser.add_argument("patients", type=Path, help="a table like patients.tsv")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--nights", type=int, default=8)
    parser.add_argument("--passes", action="store_true", help="also print the right answers")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # so that the node stops too
    patients, counts = read_patients(options.patients), Counter[tuple[str, str]]()
    with running(os.path.abspath(options.cupo)) as cluster:
        desks = {sender: Desk(cluster, sender) for sender in SENDERS}
        for number in range(1, options.nights + 1):
            night = draw_night(options.seed, number)
            print(
                f"night {number}: full:",
                *night.full,
                "| suspended:",
                *map("/".join, night.suspended),
                flush=True,
            )
            with cluster.during(night):
                results = [
                    (each, *result)
                    for each in patients
                    for result in examine(desks[each.sender], each, night)
                ]
            for patient, way, rule, details in results:
                counts[way, rule] += 1
                counts[way, "question"] += details.startswith("got question")
                if rule or options.passes:
                    print(
                        f"night {number}\t{patient.id} {way}\t{rule or 'right'}\t"
                        f"{details}\t{patient.text}"
                    )
    print("\ntyped  structured  rule")
    for rule, meaning in (
        RULES | {"question": "right, because the page asked what the exam cannot answer"}
    ).items():
        print(f"{counts['typed', rule]:5}  {counts['structured', rule]:10}  {rule}: {meaning}")
    total = len(patients) * options.nights
    for way in "typed", "structured":
        print(f"{way}: {counts[way, '']} of {total} right ({100 * counts[way, ''] / total:.1f} %)")
    is_typed_enough = 100 * counts["typed", ""] >= TYPED_PERCENT_MIN * total
    return int(counts["structured", ""] < total or not is_typed_enough)


if __name__ == "__main__":
    sys.exit(main())
