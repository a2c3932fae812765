#!/usr/bin/env python3
"""Measures how well reception tells whether a newcomer is a stored patient.

Usage: matching.py CUPO PAIRS.tsv
"""

import csv
import http.client
import json
import random
import re
import subprocess
import sys
import tempfile
import time
import unicodedata
import uuid
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, timedelta
from pathlib import Path
from typing import Any, TypeVar

Json = dict[str, Any]
Item = TypeVar("Item")
Result = TypeVar("Result")

# A warning about these different people is neither required nor needless.
LOOKALIKES = ("twins", "father-and-son", "namesakes")
BACKGROUND_PATIENTS = 600
COMMON_NAMES = [
    "José",
    "Juan",
    "José Luis",
    "Juan Carlos",
    "Francisco",
    "Jesús",
    "Miguel Ángel",
    "Antonio",
    "Pedro",
    "María",
    "María Guadalupe",
    "Guadalupe",
    "Juana",
    "María del Carmen",
    "Margarita",
    "Rosa María",
    "Ana",
    "Leticia",
]
COMMON_SURNAMES = [
    "Hernández",
    "García",
    "Martínez",
    "López",
    "González",
    "Pérez",
    "Rodríguez",
    "Sánchez",
    "Ramírez",
    "Cruz",
    "Flores",
    "Gómez",
]
SLOTS_PER_DAY = 72


@dataclass(frozen=True)
class Person:
    name: str
    birth: str = ""
    phone: str = ""

    def __str__(self) -> str:
        return " ".join(filter(None, (self.name, self.birth, self.phone)))


@dataclass(frozen=True)
class Pair:
    same: bool
    kind: str
    stored: Person
    typed: Person
    stored_curp: str
    typed_curp: str
    # Empty unless the stored name is the whole name from which the CURP was made.
    curp_rule: str


def read_pairs(path: Path) -> list[Pair]:
    lines = [it for it in path.read_text("utf-8").splitlines() if not it.startswith("#")]
    return [
        Pair(
            same={"same": True, "different": False}[row["label"]],
            kind=row["kind"],
            stored=Person(row["stored_name"], row["stored_birth"], row["stored_phone"]),
            typed=Person(row["typed_name"], row["typed_birth"], row["typed_phone"]),
            stored_curp=row.get("stored_curp", ""),
            typed_curp=row.get("typed_curp", ""),
            curp_rule=row.get("curp_rule", ""),
        )
        for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)
    ]


def background() -> list[Person]:
    """Returns patients with common names, the same ones in every run."""
    rng = random.Random(1)
    return [
        Person(
            " ".join([rng.choice(COMMON_NAMES), *rng.choices(COMMON_SURNAMES, k=2)]),
            str(date(1940, 1, 1) + timedelta(rng.randrange(30_000))),
            f"5501{number:06}",
        )
        for number in range(BACKGROUND_PATIENTS)
    ]


def folded(name: str) -> str:
    return unicodedata.normalize("NFD", name).encode("ascii", "ignore").decode().lower()


def name_letters(curp: str) -> str:
    return curp[:4] + curp[13:16]


def unused_curp(curp: str) -> str:
    """Returns a valid CURP with the same letters and date, which no row has."""
    start = curp[:16] + chr(ord(curp[16]) + 1)
    values = ["0123456789ABCDEFGHIJKLMNÑOPQRSTUVWXYZ".index(it) for it in start]
    return start + str(-sum(value * (18 - at) for at, value in enumerate(values)) % 10)


def in_parallel(work: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    with ThreadPoolExecutor(8) as pool:
        return list(pool.map(work, items))


class Cluster:
    def __init__(self, cupo: str, folder: Path) -> None:
        self.cupo, self.folder = cupo, folder
        self.config = folder / "demo" / "cluster.toml"
        self.address = re.findall(
            r'^address = "(.*)"', self.config.read_text("utf-8"), re.MULTILINE
        )[0]

    def run(self, *arguments: object, allowed: tuple[int, ...] = (0,)) -> str:
        command = [self.cupo, "--lang", "en", "--cluster", self.config, *arguments]
        done = subprocess.run(
            list(map(str, command)), capture_output=True, encoding="utf-8", check=False
        )
        if done.returncode not in allowed or done.returncode and not done.stdout:
            raise RuntimeError(f"{arguments}: {done.stderr}")
        return done.stdout


@contextmanager
def demo(cupo: str) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        log = folder / "demo.log"
        options = "--lang en demo --facilities 32 --rate 1 --no-sample-cases --for 1800s --data"
        with log.open("w") as output:
            command = [cupo, *options.split(), str(folder / "demo")]
            process = subprocess.Popen(command, stdout=output, stderr=output)
        try:
            deadline = time.monotonic() + 120
            while "CUPO_CLUSTER" not in (said := log.read_text("utf-8", "replace")):
                if process.poll() is not None or time.monotonic() > deadline:
                    raise RuntimeError(f"the demo did not start: {said}")
                time.sleep(0.3)
            yield Cluster(cupo, folder)
        finally:
            process.terminate()
            process.wait()


class Clinic:
    """A new clinic without patients, and its clerk."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self.cluster, self.clues = cluster, f"OCIMB99000{number}"
        table = cluster.folder / "clinic.csv"
        table.write_text(
            "CLUES,CVE ENT,CVE MUN,UNIDAD,NIVEL ATENCION,TIPOLOGIA,LAT,LON\n"
            f"{self.clues},20,67,Muestra {number},SEGUNDO NIVEL,HOSPITAL GENERAL,17.06,-96.72\n"
        )
        cluster.run("--author", "operator:1", "facility", "import", table)
        service = [self.clues, "consulta", "--specialty", "general-practice"]
        cluster.run("--author", "operator:1", "facility", "add", *service)
        self.staff = ["--author", "facility:1", "--at-facility", self.clues]
        hours = [
            "--days",
            "mon-sun",
            "--on-holidays",
            "--from",
            "7:00",
            "--until",
            "19:00",
            "--minutes",
            "10",
        ]
        cluster.run(*self.staff, "schedule", "publish", self.clues, "consulta", *hours)
        keys = cluster.config.parent / "logins" / "token-keys.toml"
        clerk = ["--for", f"facility:{900 + number}", "--facility", self.clues]
        self.token = cluster.run("token", "issue", "--keys", keys, *clerk).strip()
        self.patients: dict[str, Person] = {}

    def call(self, path: str, body: Json | None = None) -> Json:
        """Returns the answer, or a refusal under `error`. A busy server is asked again."""
        method, text = ("GET", None) if body is None else ("POST", json.dumps(body))
        headers = {"authorization": f"Bearer {self.token}", "accept-language": "en"}
        for _ in range(20):
            connection = http.client.HTTPConnection(self.cluster.address, timeout=120)
            connection.request(method, f"/v1/{path}", text, headers)
            response = connection.getresponse()
            answer: Json = json.load(response)
            connection.close()
            if response.status in (200, 400, 409, 412, 422):
                return answer if response.status == 200 else {"error": answer.get("error", answer)}
            if response.status not in (429, 503, 504):
                break
            time.sleep(1)
        raise RuntimeError(f"{path}: {response.status} {answer}")

    def register(self, person: Person, curp: str = "", insist: bool = False) -> Json:
        details = {"fullName": person.name, "birthDate": person.birth, "phone": person.phone}
        request = {"details": details, "curp": curp, "allowDuplicate": insist}
        return self.call("patients:register", {**request, "requestId": request_id()})

    def store(self, pairs: list[Pair]) -> list[str]:
        """Registers the stored and background patients, and returns each pair's person ID."""
        people = [pair.stored for pair in pairs] + background()
        answers = in_parallel(lambda person: self.register(person, insist=True), people)
        for person, answer in zip(people, answers):
            if "patient" not in answer:
                raise RuntimeError(f"cannot store {person}: {answer}")
            self.patients[answer["patient"]["person"]] = person
        if len(self.patients) != len(people):
            raise RuntimeError("two stored patients share a record")
        time.sleep(1)
        return [answer["patient"]["person"] for answer in answers[: len(pairs)]]

    def import_visits(self, pairs: list[Pair], *options: str) -> list[Json]:
        """Imports a sheet that gives each newcomer a free slot, and returns its verdicts."""
        sheet = self.cluster.folder / "visits.csv"
        with sheet.open("w", encoding="utf-8", newline="") as file:
            writer = csv.writer(file)
            writer.writerow(["date", "time", "name", "date of birth", "phone"])
            for index, person in enumerate(pair.typed for pair in pairs):
                day, slot = divmod(index, SLOTS_PER_DAY)
                when = [date.today() + timedelta(2 + day), f"{7 + slot // 6}:{slot % 6}0"]
                writer.writerow([*when, person.name, person.birth, person.phone])
        command = ["booking", "import", self.clues, sheet, "-o", "ndjson", *options]
        lines = self.cluster.run(*self.staff, *command, allowed=(0, 1)).splitlines()
        return [json.loads(line) for line in lines]


def request_id() -> str:
    """Returns a UUIDv7."""
    random_bits = uuid.uuid4().int & (1 << 76) - 1
    return str(uuid.UUID(int=time.time_ns() // 10**6 << 80 | 7 << 76 | random_bits))


def person_of(answer: Json) -> str | None:
    return str(answer["patient"]["person"]) if "patient" in answer else None


def summary(answer: Json) -> str:
    if "error" in answer:
        return f"refused: {answer['error'].get('message', '')[:70]}"
    shown = [it["details"]["fullName"] for it in answer.get("duplicates", [])]
    return f"warned of {shown[:3]}" if shown else "registered"


class Scores:
    def __init__(self) -> None:
        self.kinds: dict[str, dict[str, list[bool]]] = defaultdict(lambda: defaultdict(list))
        self.failures: dict[str, dict[str, str]] = defaultdict(dict)

    def add(self, measure: str, pair: Pair, right: bool, seen: str) -> None:
        self.kinds[measure][pair.kind].append(right)
        if not right:
            self.failures[measure].setdefault(pair.kind, f"{pair.stored} | {pair.typed} | {seen}")

    def figure(self, *measures: str, wrong: bool = False) -> str:
        results = [it for name in measures for kind in self.kinds[name].values() for it in kind]
        count = results.count(not wrong)
        return f"{count}/{len(results)} ({count / len(results):.1%})" if results else "n/a"

    def show(self) -> None:
        for measure, kinds in sorted(self.kinds.items()):
            print(f"\n{measure}: {self.figure(measure)}")
            for kind, results in kinds.items():
                example = self.failures[measure].get(kind, "")
                print(f"  {kind:29}{sum(results):5}/{len(results):<5}{example}".rstrip())


FOUND = "1  search finds the patient in the first 5"
WARNED = "2a registration warns of the same person"
UNWARNED = "2b registration does not warn needlessly"
LOOKALIKE = "2c registration does not warn of a lookalike (not scored)"
UNMERGED = "3a import does not silently use another person's record"
UNDOUBLED = "3b import does not silently duplicate"
UNREMARKED = "3c import does not remark needlessly"
RELATIVE_KNOWN = "4a a relative's CURP is stopped, holder known"
RELATIVE_UNKNOWN = "4b a relative's CURP is stopped, holder unknown"
OWN = "4c an own CURP is accepted with the whole name"
OWN_KNOWN = "4d an own CURP is accepted with the name as typed, holder known"
OWN_UNKNOWN = "4e an own CURP is accepted with the name as typed, holder unknown"
# The measures in which one wrong row fails the exam.
REQUIRED = (FOUND, WARNED, UNMERGED, UNDOUBLED)


def measure_search(clinic: Clinic, pairs: list[Pair], ids: list[str], scores: Scores) -> None:
    same = [(pair, stored) for pair, stored in zip(pairs, ids) if pair.same]
    queries = [{"query": pair.typed.name} for pair, _ in same]
    answers = in_parallel(lambda query: clinic.call("patients:search", query), queries)
    for (pair, stored), answer in zip(same, answers):
        found = [match["person"] for match in answer.get("matches", [])]
        scores.add(FOUND, pair, stored in found[:5], f"{len(found)} results")


def measure_registration(clinic: Clinic, pairs: list[Pair], scores: Scores) -> None:
    ids = clinic.store(pairs)
    answers = in_parallel(lambda pair: clinic.register(pair.typed), pairs)
    for pair, stored, answer in zip(pairs, ids, answers):
        shown = [it["person"] for it in answer.get("duplicates", [])] + [person_of(answer)]
        if pair.same:
            scores.add(WARNED, pair, stored in shown[:5], summary(answer))
        elif pair.kind.startswith(LOOKALIKES):
            scores.add(LOOKALIKE, pair, stored not in shown, summary(answer))
        else:
            # Other newcomers and chance namesakes do not count.
            names = {folded(clinic.patients[it].name) for it in shown if it in clinic.patients}
            quiet = "error" not in answer and names <= {folded(pair.typed.name)}
            scores.add(UNWARNED, pair, quiet, summary(answer))


def measure_import(
    clinic: Clinic, pairs: list[Pair], ids: list[str], control: list[Json], scores: Scores
) -> None:
    """`control` is the preview in the empty clinic. Its remarks are about no stored patient."""

    def owner(verdict: Json) -> str | None:
        if not verdict.get("booking"):
            return None
        answer = clinic.call("bookings/" + str(verdict["booking"]).removeprefix("bookings/"))
        return str(answer.get("commitment", answer)["person"])

    verdicts = clinic.import_visits(pairs)
    owners = in_parallel(owner, verdicts)
    rows = zip(pairs, ids, control, verdicts, owners, strict=True)
    for pair, stored, before, verdict, person in rows:
        remark = verdict.get("explanation")
        told = verdict["verdict"] != "booked" or remark not in (None, "", before.get("explanation"))
        record = clinic.patients.get(person or "", "a new record")
        seen = f"{verdict['verdict']}: {remark or record}"
        is_own = pair.same and person == stored
        if pair.same:
            scores.add(UNDOUBLED, pair, told or is_own, seen)
        elif not pair.kind.startswith(LOOKALIKES):
            scores.add(UNREMARKED, pair, not told, seen)
        merged = person in clinic.patients and not is_own and not told
        if merged or not pair.same:
            scores.add(UNMERGED, pair, not merged, seen)


def measure_curps(clinic: Clinic, pairs: list[Pair], scores: Scores) -> None:
    """Types only a name with each CURP, because a date of birth would settle most rows."""

    def attempt(pair: Pair) -> list[tuple[str, Pair, bool, str]]:
        results = []
        name = Person(pair.typed.name)
        if pair.same:
            answer = clinic.register(name, unused_curp(pair.stored_curp), insist=True)
            results.append((OWN_UNKNOWN, pair, bool(person_of(answer)), summary(answer)))
        elif name_letters(pair.stored_curp) != name_letters(pair.typed_curp):
            answer = clinic.register(name, unused_curp(pair.stored_curp))
            results.append((RELATIVE_UNKNOWN, pair, not person_of(answer), summary(answer)))

        answer = clinic.register(pair.stored, pair.stored_curp)
        if pair.curp_rule:
            by_rule = replace(pair, kind=pair.curp_rule)
            results.append((OWN, by_rule, "error" not in answer, summary(answer)))
        holder = person_of(answer)
        holder = holder or person_of(clinic.register(pair.stored, pair.stored_curp, insist=True))

        if pair.same:
            answer = clinic.register(name, pair.stored_curp, insist=True)
            right = holder is not None and person_of(answer) == holder
            results.append((OWN_KNOWN, pair, right, summary(answer)))
        elif pair.typed.name != pair.stored.name or pair.typed.birth:
            # Only the date of birth can tell namesakes apart.
            typed = pair.typed if pair.typed.name == pair.stored.name else name
            answer = clinic.register(typed, pair.stored_curp)
            results.append((RELATIVE_KNOWN, pair, not person_of(answer), summary(answer)))
        return results

    for results in in_parallel(attempt, [pair for pair in pairs if pair.stored_curp]):
        for result in results:
            scores.add(*result)


def main() -> int:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    pairs, scores = read_pairs(Path(sys.argv[2])), Scores()
    with demo(sys.argv[1]) as cluster:
        # Each measure that adds records has its own clinic.
        clinic = Clinic(cluster, 1)
        control = clinic.import_visits(pairs, "--dry-run")
        ids = clinic.store(pairs)
        measure_search(clinic, pairs, ids, scores)
        measure_import(clinic, pairs, ids, control, scores)
        measure_registration(Clinic(cluster, 2), pairs, scores)
        measure_curps(Clinic(cluster, 3), pairs, scores)

    print("Rows that are right, by kind, with one wrong row: stored | typed | what happened")
    scores.show()
    figure = scores.figure
    print(
        f"\nsearch {figure(FOUND)}"
        f" | warned {figure(WARNED)}, needlessly {figure(UNWARNED, wrong=True)}"
        f" | import false merges {figure(UNMERGED, wrong=True)},"
        f" silent duplicates {figure(UNDOUBLED, wrong=True)},"
        f" needless remarks {figure(UNREMARKED, wrong=True)}"
        f" | relatives' CURPs stopped {figure(RELATIVE_KNOWN, RELATIVE_UNKNOWN)},"
        f" own refused {figure(OWN, wrong=True)},"
        f" as typed {figure(OWN_KNOWN, OWN_UNKNOWN, wrong=True)}"
    )
    return int(any(scores.failures[measure] for measure in REQUIRED))


if __name__ == "__main__":
    sys.exit(main())
