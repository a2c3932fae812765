#!/usr/bin/env python3
"""Follows proto/examples/README.md in a copy of proto/, lints both apps, and kills the leader while
each books. Keeps the TypeScript app signed in while the cluster's clocks advance a month. Then runs
`cupo conformance` on the hospital client, with and without typical mistakes.
Needs venv, Node.js 26, libfaketime, a package index, and the binary's path in CUPO."""

import json
import os
import re
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import datetime
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Any, TypeVar

HERE = Path(__file__).resolve()
PROTO = HERE.parents[3] / "proto"
PYTHON_APP = Path("proto/examples/python")
CURP = "XEXA880314HDFBBB02"
DEVICE = Path("proto/examples/typescript/device.json")
TIMEOUT_SECONDS = 120
DAY_SECONDS = 86_400
# Twice the skew that a request ID may have, and ten times that of a DPoP proof.
PHONE_AHEAD_SECONDS = 600
LINT = {
    "TypeScript": "npm run lint",
    "Python": f"cp '{HERE}' .; ruff format --diff *.py; ruff check *.py; mypy --strict *.py",
}

# Each mistake's file, its correct and its faulty code, and what the conformance check must say.
MISTAKES = {
    "omits accounted_through": (
        "ward.py",
        "accounted_through=through",
        "accounted_through=0",
        "FAILED  The client starts.*counted a bed twice",
    ),
    "sets no bed aside": (
        "ward.py",
        "available=free - len(with_bed)",
        "available=free",
        "FAILED  The client starts.*cupo offers a bed that is taken",
    ),
    "ignores cancellations": (
        "ward.py",
        "self.bookings.pop(change.number, None)",
        "pass",
        "FAILED  A booking is cancelled\n.*still keeps a bed for bookings/",
    ),
    "ignores an undone cancellation": (
        "hospital.py",
        "(CommitmentChange.KIND_CORRECTED, CommitmentChange.KIND_EXCHANGED)",
        "(CommitmentChange.KIND_EXCHANGED,)",
        "FAILED  The cancellation is undone.*cupo offers a bed that is taken",
    ),
    "does not repeat a lost report": (
        "hospital.py",
        "starts with one.\n        self.must_report = True",
        "starts with one.\n        self.must_report = hospital.revision is None",
        "FAILED  A bed is booked, and the link fails.*The client lost bookings/",
    ),
}

T = TypeVar("T")


def commands(heading: str) -> list[str]:
    """Returns the README's commands under a heading."""
    section = (PROTO / "examples/README.md").read_text().split(f"## {heading}\n")[1]
    return section.split("```sh\n")[1].split("```")[0].splitlines()


def shell(*lines: str) -> None:
    subprocess.run(["sh", "-ec", "\n".join(lines)], check=True)


def wait_for(what: str, probe: Callable[[], T | None]) -> T:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        with suppress(urllib.error.URLError, ConnectionError):  # A node may be restarting.
            if result := probe():
                return result
        select.select([], [], [], 0.1)  # time.sleep fails under libfaketime.
    raise TimeoutError(f"timed out waiting for {what}")


class Process:
    """A running command whose output goes to a file."""

    def __init__(self, script: str, log: Path) -> None:
        self.log = log
        with log.open("w") as file:
            self.child = subprocess.Popen(
                ["sh", "-ec", script], stdin=subprocess.PIPE, stdout=file, stderr=file, bufsize=0
            )

    def expect(self, pattern: str) -> re.Match[str]:
        def search() -> re.Match[str] | None:
            running = self.child.poll() is None
            found = re.search(pattern, self.log.read_text())
            assert found or running, f"the process exited without printing {pattern}"
            return found

        return wait_for(pattern, search)

    def enter(self, line: str) -> None:
        assert self.child.stdin
        self.child.stdin.write(f"{line}\n".encode())


@contextmanager
def start(script: str, log: str) -> Iterator[Process]:
    process = Process(script, Path(log))
    try:
        yield process
    finally:
        process.child.terminate()
        process.child.wait()
        print(process.log.read_text())


def shift_clocks(seconds: int) -> None:
    """Sets how far the clocks of the demo and the CLI are ahead of those of the apps."""
    Path("offset.new").write_text(f"{seconds:+}\n")
    Path("offset.new").replace("offset")


def shifted_clock() -> str:
    """Returns a shell command after which programs follow `shift_clocks`."""
    probe = ["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"]
    library = subprocess.check_output(probe, text=True).strip()
    return (
        f"unset FAKETIME; export LD_PRELOAD='{library}' FAKETIME_DONT_FAKE_MONOTONIC=1 "
        f"FAKETIME_TIMESTAMP_FILE='{Path('offset').resolve()}' FAKETIME_CACHE_DURATION=1"
    )


def operate(command: str) -> None:
    shell(shifted_clock(), "export CUPO_CLUSTER=demo/cluster.toml CUPO_AUTHOR=operator:1", command)


class Demo:
    def __init__(self, process: Process) -> None:
        self.process = process
        self.first_pids = process.expect(r"kill -9 PID +# (.*)\n")[1].split()
        self.phone = process.expect(r"Phone (\S+)")[1]
        first_port = int(process.expect(r"Open http://127.0.0.1:(\d+)")[1])
        self.ports = {node: first_port + node - 1 for node in (1, 2, 3)}
        self.used_codes: set[str] = set()

    def call(self, node: int, path: str, body: object = None) -> Any:
        # The demo trusts its own machine. Its tokens would expire after a day.
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.ports[node]}/v1/{path}",
            None if body is None else json.dumps(body).encode(),
            {"x-cupo-author": "operator:1"},
        )
        return json.load(urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS))

    def leader(self) -> int | None:
        """Returns the leader, if all nodes are ready and agree on it."""
        statuses = [self.call(node, "cluster") for node in self.ports]
        leaders = {int(it.get("leaderId", 0)) if it.get("ready") else 0 for it in statuses}
        return leaders.pop() if len(leaders) == 1 else None

    def kill(self, node: int) -> None:
        restarts = re.findall(rf"node {node} restarted, pid (\d+)", self.process.log.read_text())
        pid = restarts[-1] if restarts else self.first_pids[node - 1]
        os.kill(int(pid), signal.SIGKILL)

    def system_time(self, node: int) -> datetime:
        page = urllib.request.urlopen(f"http://127.0.0.1:{self.ports[node]}/livez")
        return parsedate_to_datetime(page.headers["date"])

    def cluster_time(self, node: int) -> datetime:
        return datetime.fromisoformat(self.call(node, "caller")["serverTime"])

    def go_to_day(self, day: int) -> None:
        """Sets the clocks to this many days after the start, and confirms the time."""
        start = self.system_time(1).timestamp() + DAY_SECONDS / 2

        def have_jumped(clock: Callable[[int], datetime]) -> bool:
            return all(clock(node).timestamp() > start for node in self.ports)

        def confirm() -> bool:
            # It fails until the nodes have told each other of their new clocks.
            with suppress(subprocess.CalledProcessError):
                operate(f"cupo cluster confirm-time --now {self.system_time(1).isoformat()}")
                return True
            return False

        shift_clocks(day * DAY_SECONDS - PHONE_AHEAD_SECONDS)
        wait_for("the clocks", lambda: have_jumped(self.system_time))
        wait_for("the confirmation", confirm)
        wait_for("the cluster's time", lambda: have_jumped(self.cluster_time))

    def next_code(self) -> str:
        def unused() -> set[str]:
            page = urllib.request.urlopen(self.phone, timeout=TIMEOUT_SECONDS).read().decode()
            return set(re.findall(r"(\d+) es tu c", page)) - self.used_codes

        code = wait_for("a code", unused).pop()
        self.used_codes.add(code)
        return code

    def places(self, node: int) -> list[str]:
        """Returns the live holds and bookings that the citizen made."""
        body = {"person": {"curp": CURP}}
        record = wait_for("the record", lambda: self.call(node, "people:getPermissions", body))
        live = record.get("commitments", [])
        return [it["name"] for it in live if it["author"]["role"] == "ROLE_CITIZEN"]


class Relay:
    """Forwards connections to a node, and can drop its responses: from now on, or from the request
    that contains `drop_after`."""

    def __init__(self, target_port: int) -> None:
        self.target = ("127.0.0.1", target_port)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port: int = self.listener.getsockname()[1]
        self.drop_responses = False
        self.drop_after: bytes | None = None
        self.has_dropped = False
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        while True:
            app, _ = self.listener.accept()
            threading.Thread(target=self.forward, args=[app], daemon=True).start()

    def forward(self, app: socket.socket) -> None:
        with suppress(ConnectionError), app, socket.create_connection(self.target) as node:
            while True:
                source = select.select([app, node], [], [])[0][0]
                data = source.recv(65_536)
                if not data:
                    return
                if source is app:
                    if self.drop_after and self.drop_after in data:
                        self.drop_responses = True
                    node.sendall(data)
                elif self.drop_responses:
                    self.has_dropped = True
                else:
                    app.sendall(data)


def install(language: str) -> None:
    # A shifted clock (see tests/dates.sh) would invalidate the package index's certificate.
    setup = "unset LD_PRELOAD; export npm_config_prefer_offline=true npm_config_audit=false"
    shell(setup, *commands(language)[:-1], LINT[language])


def verify_phone(demo: Demo) -> None:
    export, send, confirm = commands("Prepare the demo")
    export = export.replace("/tmp/demo", "demo")
    shell(shifted_clock(), export, send)
    shell(shifted_clock(), export, confirm.replace("123456", demo.next_code()))


def app_command(demo: Demo, language: str, program: str, leader: int, relay: Relay) -> str:
    """Returns the README's command for a program, which first tries the relay to the leader."""
    ports = iter([relay.port, *(port for node, port in demo.ports.items() if node != leader)])
    change_directory, *_, run = commands(language)
    run = re.sub(r"740\d", lambda _: str(next(ports)), run).replace("book.", f"{program}.")
    if language == "Python":
        # Under libfaketime, time.sleep works only if the monotonic clock is shifted too.
        run = f"env FAKETIME_DONT_FAKE_MONOTONIC=0 .venv/bin/{run}"
    return f"{change_directory}; exec {run}"


def sign_in(demo: Demo, app: Process) -> None:
    app.expect("CURP: ")
    app.enter(CURP)
    app.expect("Code: ")
    app.enter(demo.next_code())


def book_through_failover(demo: Demo, language: str, lose_response: bool) -> None:
    """Kills the leader before it gets the confirmation or, with `lose_response`, after it has
    applied it. In that case, only a retry with the same request ID succeeds."""
    leader = wait_for("a leader", demo.leader)
    followers = [node for node in demo.ports if node != leader]
    relay = Relay(demo.ports[leader])
    DEVICE.unlink(missing_ok=True)
    with start(app_command(demo, language, "book", leader, relay), "app.log") as app:
        sign_in(demo, app)
        app.expect("Book it")
        [hold] = demo.places(leader)
        booking = hold.replace("holds/", "bookings/")
        if lose_response:
            relay.drop_responses = True
            app.enter("y")
            wait_for("the booking", lambda: booking in demo.places(leader))
            demo.kill(leader)
        else:
            demo.kill(leader)
            app.enter("y")
        app.expect(f"(?s):{relay.port} is unavailable.*Booked {booking}\n")
        wait_for("the app to exit", lambda: app.child.poll() is not None)
        assert app.child.returncode == 0
    places = demo.places(followers[0])
    assert places == [booking], places
    operate(f"cupo booking cancel {booking}")
    print(f"ok: {language} booked once with {lose_response=}")


def stay_signed_in_for_a_month(demo: Demo) -> None:
    """The app is open for a month, and renews its expired token each day. Its clock starts ten
    minutes fast, and ends a month slow."""
    leader = wait_for("a leader", demo.leader)
    relay = Relay(demo.ports[leader])
    appointments, book = (
        app_command(demo, "TypeScript", program, leader, relay)
        for program in ("appointments", "book")
    )
    DEVICE.unlink(missing_ok=True)

    with start(appointments, "app.log") as app:
        sign_in(demo, app)
        app.expect("Refresh")
        for day in range(1, 32):
            demo.go_to_day(day)
            if day == 10:
                relay.drop_after = b"/RenewSession"
            app.enter("y")
            if day == 10:
                wait_for("the lost response", lambda: relay.has_dropped)
                demo.kill(wait_for("a leader", demo.leader))
            app.expect(rf"(?s)\A(?>.*?Refresh){{{day + 1}}}")
            wait_for("a leader", demo.leader)
        app.expect(f":{relay.port} is unavailable")
        relay.drop_after = None
        relay.drop_responses = False

        with start(book, "book.log") as second_launch:
            second_launch.expect("Book it")
            second_launch.enter("y")
            booking = second_launch.expect(r"Booked (bookings/\d+)\n")[1]
        app.enter("y")
        app.expect(f"{booking}: ")
        print("ok: TypeScript stayed signed in for a month")

        replace = {"person": {"curp": CURP}, "details": {"phone": "+525500000002"}}
        demo.call(1, "people:putDetails", replace)
        for node in demo.ports:
            demo.call(node, "institutions?consistency.linearizable=true")
        app.enter("y")
        app.expect("Signed out")

    with start(appointments, "app.log") as app:
        app.expect("CURP: ")
    print("ok: TypeScript was signed out when its phone was replaced")


def check_conformance() -> subprocess.CompletedProcess[str]:
    [run] = commands("Hospital")
    run = run.replace("cupo conformance", "cupo --lang en conformance --wait 15s")
    run = run.replace("python", "env FAKETIME_DONT_FAKE_MONOTONIC=0 .venv/bin/python -B")
    result = subprocess.run(
        run.split(), cwd=PYTHON_APP, stdout=subprocess.PIPE, text=True, check=False
    )
    print(result.stdout)
    return result


def check_hospital() -> None:
    assert check_conformance().returncode == 0
    print("ok: the hospital client conforms")
    for mistake, (name, correct, faulty, verdict) in MISTAKES.items():
        file = PYTHON_APP / name
        source = file.read_text()
        assert source.count(correct) == 1, f"{name} has changed: update the mistake '{mistake}'"
        file.write_text(source.replace(correct, faulty))
        result = check_conformance()
        file.write_text(source)
        assert result.returncode == 1 and re.search(verdict, result.stdout, re.DOTALL), mistake
        print(f"ok: a hospital client that {mistake} fails")


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.environ["PATH"] = f"{Path(os.environ['CUPO']).resolve().parent}:{os.environ['PATH']}"
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        built = shutil.ignore_patterns(
            ".venv", "node_modules", "generated", "dist", "*_pb2*", DEVICE.name
        )
        shutil.copytree(PROTO, "proto", ignore=built)
        with ThreadPoolExecutor() as pool:
            list(pool.map(install, LINT))
        shift_clocks(-PHONE_AHEAD_SECONDS)
        script = "exec cupo --lang en demo --facilities 64 --rate 1 --for 900s --data demo"
        with start(f"{shifted_clock()}; {script}", "demo.log") as process:
            demo = Demo(process)
            wait_for(
                "the citizen's coverage", lambda: demo.call(1, "affiliationFeeds").get("feeds")
            )
            verify_phone(demo)
            for language in LINT:
                book_through_failover(demo, language, lose_response=False)
                book_through_failover(demo, language, lose_response=True)
            stay_signed_in_for_a_month(demo)
        check_hospital()


if __name__ == "__main__":
    main()
