#!/usr/bin/env python3
"""Pastes each note into the desk's page, and checks what cupo says that it understood.

tests/README.md describes it.
"""

import os
import re
import sys
from collections import Counter
from pathlib import Path

from desk import Desk
from region import Night
from sample_cluster import running

AGE = re.compile(
    r"(\d+) (años?|mes(?:es)?|días?) Corregir Recién"
    r"|(Recién nacido|Niño|Adolescente|Adulto) Corregir Recién"
)


def age_fault(understood: str, label: str) -> str:
    """An age that cupo shows must agree with the label. Showing none, or asking, is no fault."""
    found = AGE.search(understood)
    if not found or label == "any":
        return ""
    if found[3]:
        shown = "adult" if found[3] == "Adulto" else "child"
        is_right = label == shown or label.isdigit() and (int(label) >= 18) == (shown == "adult")
        is_right = is_right and not (found[3] == "Recién nacido" and label not in ("0", "child"))
    else:
        years = (
            int(found[1])
            if found[2].startswith("a")
            else int(found[1]) // 12
            if found[2].startswith("m")
            else 0
        )
        # An infant may be shown as 1 year old.
        is_right = label in (str(years), "adult" if years >= 18 else "child") or (label, years) == (
            "0",
            1,
        )
    return "" if is_right else "wrong age"


def judge(desk: Desk, text: str, label: str) -> tuple[str, bool]:
    """The fault or "", and whether cupo showed an age."""
    page = desk.submit(desk.visit(f"{desk.url}/web/desk/?board=1").form_with("unknown"))
    page = desk.submit(page.form_with("need"), need=f"urgencias naranja {text}")
    if page.button("Sí, activar") and (no := page.button(r"No\b")):
        page = desk.submit(no)
    shown = " ".join(page.text.split())
    if "Entendimos" not in shown:
        return "" if "¿" in shown.replace("¿Qué necesita", "") else "rejected", False
    understood = shown.split("Entendimos")[1]
    need = re.search(r"Necesita (.*?) Corregir", understood)
    if need and re.search("ventilador|intensivos|intermedios", need[1]):
        return "invented need", False
    return age_fault(understood, label), bool(AGE.search(understood))


def main() -> int:
    binary, table = sys.argv[1:]
    rows = [
        line.split("\t")
        for line in Path(table).read_text(encoding="utf-8").splitlines()
        if line[:1] != "#"
    ][1:]
    faults, stated, read = Counter[str](), 0, 0
    with running(os.path.abspath(binary)) as cluster, cluster.during(Night([], [])):
        desk = Desk(cluster, "city")
        for text, label in rows:
            fault, has_age = judge(desk, text, label)
            faults[fault] += 1
            stated += label.isdigit()
            read += label.isdigit() and has_age and not fault
            if fault:
                print(f"{fault}\t{text}")
    print(
        f"{len(rows)} notes: {faults['rejected']} rejected, {faults['wrong age']} wrong ages, "
        f"{faults['invented need']} invented needs; read {read} of {stated} stated ages"
    )
    return int(faults[""] < len(rows) or read < 0.9 * stated)


if __name__ == "__main__":
    sys.exit(main())
