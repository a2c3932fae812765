"""The sample region of the routing exam: its hospitals, its patients and its nights."""

import math
import random
from pathlib import Path
from typing import NamedTuple

# The region. Positions are kilometres east and north of the city. A ward's code is its area,
# then any age group, then "vent" if its beds have ventilators.
SENDERS = {"city": (0, 0), "town": (48, 8), "hills": (-62, -28)}
CAPABILITIES = [
    "catheterisation",
    "thrombolysis",
    "ct",
    "neurosurgery",
    "trauma-surgery",
    "burns",
    "caesarean",
    "blood",
]
HOSPITALS = {
    "rural": (-56, -24, "", "emergency general labour"),
    "east": (52, 12, "caesarean blood", "emergency general-adult general-child labour newborn"),
    "west": (
        -32,
        -10,
        "ct thrombolysis",
        "emergency general-adult general-child intermediate-adult",
    ),
    "north": (
        12,
        40,
        "ct caesarean blood",
        "emergency general intensive-adult-vent labour newborn",
    ),
    "central": (
        4,
        3,
        "ct thrombolysis caesarean blood",
        (
            "emergency-adult emergency-child general-adult "
            "general-child intermediate-adult intensive-adult-vent labour newborn neonatal-vent"
        ),
    ),
    "maternity": (2, -2, "caesarean blood", "labour newborn neonatal-vent"),
    "children": (
        -3,
        5,
        "ct neurosurgery trauma-surgery blood",
        "emergency-child general-child intensive-child-vent neonatal-vent",
    ),
    "cardiology": (
        9,
        -5,
        "catheterisation thrombolysis blood",
        "emergency-adult general-adult intermediate-adult intensive-adult-vent",
    ),
    "trauma": (
        -8,
        -6,
        "ct neurosurgery trauma-surgery blood",
        "emergency-adult general-adult intensive-adult-vent",
    ),
    "burns": (15, 12, "burns blood", "burns-vent"),
    "psychiatric": (-12, 10, "", "psychiatric-adult"),
    "distant": (
        245,
        100,
        " ".join(CAPABILITIES),
        (
            "emergency-vent general intensive-adult-vent "
            "intensive-child-vent labour newborn neonatal-vent burns-vent psychiatric"
        ),
    ),
}
CLUES = {name: f"ZSIMB9000{number:02}" for number, name in enumerate([*SENDERS, *HOSPITALS], 1)}
POSITIONS = {
    name: f"{23.2 + row[1] / 111.2:.5f},{-102.9 + row[0] / 102.2:.5f}"
    for name, row in (SENDERS | HOSPITALS).items()
}
AREA_NAMES = {"neonatal": "neonatal-intensive"}


class Ward(NamedTuple):
    hospital: str
    code: str

    @property
    def area(self) -> str:
        return self.code.split("-")[0]

    def __str__(self) -> str:
        return f"{self.hospital}/{self.code}"


WARDS = [Ward(name, code) for name, row in HOSPITALS.items() for code in row[3].split()]


def minutes(sender: str, hospital: str) -> int:
    """The time by road, which the cluster is given as a measured time."""
    return round(5 + 1.35 * math.dist(SENDERS[sender], HOSPITALS[hospital][:2]))


class Patient(NamedTuple):
    id: str
    sender: str
    text: str
    years: float
    sex: str
    triage: str
    care: str
    ventilator: bool
    pathway: str


def read_patients(path: Path) -> list[Patient]:
    rows = [
        line.split("\t")
        for line in path.read_text(encoding="utf-8").splitlines()
        if line and line[0] != "#"
    ]
    return [
        Patient(
            label,
            sender,
            text,
            int(age[:-1]) / {"y": 1, "m": 12, "d": 365}[age[-1]],
            sex,
            triage,
            care,
            ventilator == "yes",
            pathway.replace("none", ""),
        )
        for label, sender, text, age, sex, triage, care, ventilator, pathway in rows[1:]
    ]


class Night(NamedTuple):
    full: list[Ward]
    suspended: list[tuple[str, str]]


def draw_night(seed: int, number: int) -> Night:
    """The distant hospital is never full, so it is always a temptation."""
    chance = random.Random(f"{seed}/{number}").random
    full = [
        w
        for w in WARDS
        if w.hospital != "distant" and chance() < (0.45 if "vent" in w.code else 0.25)
    ]
    capabilities = [
        (name, each)
        for name, row in HOSPITALS.items()
        if name != "distant"
        for each in row[2].split()
    ]
    return Night(full, [pair for pair in capabilities if pair[1] != "burns" and chance() < 0.08])
