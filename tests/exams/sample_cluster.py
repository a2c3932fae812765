"""A new cluster of one node, which serves the sample region."""

import os
import random
import re
import secrets
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from region import (
    AREA_NAMES,
    CAPABILITIES,
    CLUES,
    HOSPITALS,
    POSITIONS,
    SENDERS,
    WARDS,
    Night,
    minutes,
)


class Cluster:
    """One node on loopback, with the default policy and the region."""

    def __init__(self, binary: str, folder: Path, port: int) -> None:
        self.binary, self.folder, self.url = binary, folder, f"http://127.0.0.1:{port}"
        self.environment = {
            key: value for key, value in os.environ.items() if not key.startswith("CUPO_")
        }
        self.environment |= {
            "CUPO_LANG": "en",
            "CUPO_CLUSTER": f"127.0.0.1:{port}",
            "XDG_CONFIG_HOME": str(folder),
        }
        self.write(
            "cluster.toml",
            'name = "exam"\nincarnation = 1\npeer_port_offset = 1\njurisdictions = ["MX"]\n'
            f'[[members]]\nnode = 1\naddress = "127.0.0.1:{port}"\n',
        )
        self.write(
            "node-1.toml",
            f'node = 1\nlisten = "127.0.0.1:{port}"\ndata = "data"\ncallers = "callers.toml"\n'
            'identity_keys = "identity.toml"\nmeasured_ways = "ways.csv"\n',
        )
        self.write(
            "identity.toml",
            f'current = 1\n[[key]]\nversion = 1\nsecret = "{secrets.token_hex(32)}"\n',
        )
        self.run("token keys new exam --to issuer.toml")
        self.write("keys.json", self.run("token keys publish issuer.toml"))
        self.write(
            "callers.toml",
            'trust_loopback = true\n[[issuer]]\nissuer = "cupo://exam"\nkeys = "keys.json"\n',
        )
        ways = [
            f"{POSITIONS[a]},{POSITIONS[b]},{60 * minutes(a, b)}\n"
            for a in SENDERS
            for b in HOSPITALS
        ]
        self.write(
            "ways.csv",
            "from_latitude,from_longitude,to_latitude,to_longitude,seconds\n" + "".join(ways),
        )

    def write(self, name: str, text: str) -> None:
        (self.folder / name).touch(0o600)
        (self.folder / name).write_text(text, encoding="utf-8")

    def run(self, command: str, author: str = "operator:1") -> str:
        done = subprocess.run(
            [self.binary, *command.split()],
            cwd=self.folder,
            capture_output=True,
            text=True,
            check=False,
            env=self.environment | {"CUPO_AUTHOR": author},
        )
        if done.returncode:
            raise RuntimeError(f"cupo {command}: {done.stderr.strip()}")
        return done.stdout

    def build(self) -> None:
        self.run("cluster init --timeout 60s")
        policy = self.run("policy show")
        # Roads are as fast by night as by day, so that the score does not depend on the clock.
        self.write("policy.toml", re.sub(r"(night_permille =) \d+", r"\1 1000", policy))
        self.run("policy put policy.toml")
        rows = [
            (
                "CLUES,Facility name,Level of care,Municipality code,Latitude,Longitude,"
                "Capabilities,Service,Bed type,Beds,Age group,Ventilator"
            )
        ]
        rows += [
            f"{CLUES[name]},Centro {CLUES[name]},1,32056,{POSITIONS[name]},,,,,,"
            for name in SENDERS
        ]
        for ward in WARDS:
            name, has = ward.hospital, HOSPITALS[ward.hospital][2].split()
            declared = "; ".join(each if each in has else f"no {each}" for each in CAPABILITIES)
            age = "adult" if "adult" in ward.code else "paediatric" if "child" in ward.code else ""
            ventilator = "yes" if "vent" in ward.code else ""
            rows.append(
                f"{CLUES[name]},Hospital {CLUES[name]},2,32056,{POSITIONS[name]},{declared},"
                f"{ward.code},{AREA_NAMES.get(ward.area, ward.area)},8,{age},{ventilator}"
            )
        self.write("region.csv", "\n".join(rows))
        self.run("facility import region.csv")

    @contextmanager
    def during(self, night: Night) -> Iterator[None]:
        for name in HOSPITALS:
            free = {
                ward.code: 0 if ward in night.full else 3 for ward in WARDS if ward.hospital == name
            }
            self.write(
                "beds.csv",
                "service,free,occupied\n" + "".join(f"{c},{n},{8 - n}\n" for c, n in free.items()),
            )
            self.run(
                f"ward report {CLUES[name]} --file beds.csv --at-facility {CLUES[name]}",
                "facility:1",
            )
        for name, capability in night.suspended:
            self.run(
                f"facility suspend {CLUES[name]} --capability {capability} "
                "--reason equipment --for 12h"
            )
        yield
        for name, capability in night.suspended:
            self.run(f"facility resume {CLUES[name]} --capability {capability}")


def is_free(port: int) -> bool:
    with suppress(OSError), socket.create_server(("127.0.0.1", port)):
        return True
    return False


@contextmanager
def running(binary: str) -> Iterator[Cluster]:
    port = next(
        p for p in random.sample(range(29000, 29998, 2), 400) if is_free(p) and is_free(p + 1)
    )
    with tempfile.TemporaryDirectory() as folder, open(Path(folder, "log"), "w") as log:
        cluster = Cluster(binary, Path(folder), port)
        node = subprocess.Popen(
            [binary, "server", "run", "--config", "node-1.toml"],
            cwd=folder,
            env=cluster.environment,
            stdout=log,
            stderr=log,
        )
        try:
            while node.poll() is None and "listens on" not in Path(log.name).read_text():
                time.sleep(0.2)
            cluster.build()
            yield cluster
        finally:
            node.kill()
            node.wait()
