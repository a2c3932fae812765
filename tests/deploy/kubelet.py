"""Stands in for the scheduler, the kubelet and the DNS of a test cluster: kubelet.py STATE IMAGE.

It runs the first container of each pod that the API server holds, with the pod's command,
environment, mounts, user and probes. The container gets the root file system IMAGE, its own mount,
PID and network namespaces, and a new address on the bridge `pods`. kubernetes.sh starts this as
root in a network namespace of its own.

STATE holds the API server's `token` and `certificates/`. This program writes `POD.log`, `POD.pid`,
and `POD.exec`, which runs a command in the container as `kubectl exec` does.
"""

import base64
import http.client
import itertools
import json
import os
import re
import shlex
import shutil
import signal
import ssl
import subprocess
import sys
import time
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

Object = dict[str, Any]

STATE, IMAGE = Path(sys.argv[1]), Path(sys.argv[2])
NAMESPACE = "cupo"
CORE = f"/api/v1/namespaces/{NAMESPACE}"
SLICES = f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices"
TLS = ssl.create_default_context(cafile=STATE / "certificates/apiserver.crt")
HOST_NUMBERS = itertools.count(2)


def api(method: str, path: str, body: Object | None = None) -> Object:
    """Calls the API server. An object that was deleted meanwhile is not an error."""
    connection = http.client.HTTPSConnection("10.88.0.1", 6443, context=TLS)
    content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
    token = (STATE / "token").read_text().strip()
    headers = {"authorization": f"Bearer {token}", "content-type": content_type}
    connection.request(method, path, body and json.dumps(body), headers)
    response = connection.getresponse()
    result: Object = json.load(response)
    if response.status >= 300 and response.status not in (404, 409):
        raise RuntimeError(f"{method} {path}: {result}")
    return result


def by_name(resource: str) -> dict[str, Object]:
    return {item["metadata"]["name"]: item for item in api("GET", f"{CORE}/{resource}")["items"]}


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def project_secret(folder: Path, secret: Object, mode: int, group: int) -> None:
    """Writes a Secret as the kubelet does: to a new folder, to which the link `..data` switches."""
    version, link = folder / f"..{secret['metadata']['resourceVersion']}", folder / "..data"
    if version.exists():
        return
    version.mkdir(parents=True)
    for name, contents in secret["data"].items():
        (version / name).write_bytes(base64.b64decode(contents))
        (version / name).chmod(mode | 0o440)
        os.chown(version / name, 0, group)
        if not (folder / name).is_symlink():
            (folder / name).symlink_to(f"..data/{name}")
    previous = link.resolve() if link.exists() else None
    (folder / "..new").symlink_to(version.name)
    (folder / "..new").replace(link)
    if previous:
        shutil.rmtree(previous)


class Pod:
    """One pod, from its creation to its deletion."""

    def __init__(self, pod: Object) -> None:
        self.name: str = pod["metadata"]["name"]
        self.spec: Object = pod["spec"]
        self.container: Object = self.spec["containers"][0]
        self.folder: Path = STATE / "pods" / pod["metadata"]["uid"]
        self.process: subprocess.Popen[bytes] | None = None
        self.starts = 0
        self.is_started = self.is_ready = False
        self.failures: dict[str, int] = {}
        self.probed_at: dict[str, float] = {}
        self.stop_at: float | None = None
        self.is_signalled = False
        self.reported: Object = {}
        number = next(HOST_NUMBERS)
        self.address, self.network = f"10.88.0.{number}", f"pod{number}"
        shell(f"""
            ip netns add {self.network}
            ip link add {self.network} type veth peer name wire netns {self.network}
            ip link set {self.network} master pods up
            ip -n {self.network} address add {self.address}/24 dev wire
            ip -n {self.network} link set wire up
            ip -n {self.network} link set lo up""")

    def prepare_volumes(self, secrets: Object, claims: Object) -> dict[str, Path] | None:
        """Returns the folder of each volume, or None while a Secret is missing."""
        folders, group = {}, self.spec["securityContext"]["fsGroup"]
        for volume in self.spec["volumes"]:
            folder = self.folder / "volumes" / volume["name"]
            if source := volume.get("secret"):
                if source["secretName"] not in secrets:
                    return None
                project_secret(folder, secrets[source["secretName"]], source["defaultMode"], group)
            elif source := volume.get("persistentVolumeClaim"):
                folder = STATE / "claims" / claims[source["claimName"]]["metadata"]["uid"]
            if not folder.exists():
                shell(f"install -d -g {group} -m 2775 {folder}")
            folders[volume["name"]] = folder
        return folders

    def start(self, volumes: dict[str, Path]) -> None:
        variables = {"PATH": "/usr/bin:/bin"}

        def expand(text: str) -> str:
            return re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), text)

        for variable in self.container["env"]:
            field = variable.get("valueFrom", {}).get("fieldRef", {}).get("fieldPath")
            value = {"metadata.name": self.name}[field] if field else expand(variable["value"])
            variables[variable["name"]] = value
        root = self.folder / "root"
        script = [
            f"cd {self.folder}; mkdir -p root upper work",
            f"mount -t overlay -o lowerdir={IMAGE},upperdir=upper,workdir=work image root",
            f"touch root/etc/hosts; mount --bind -o ro {STATE}/hosts root/etc/hosts",
            "mount -t proc proc root/proc; touch root/dev/null; mount --bind {,root}/dev/null",
        ]
        for mount in self.container["volumeMounts"]:
            source = volumes[mount["name"]] / expand(mount.get("subPathExpr", ""))
            target = f"{root}{mount['mountPath']}"
            create = "mkdir -p" if source.is_dir() else "install -D /dev/null"
            access = "ro" if mount.get("readOnly") else "rw"
            script.append(f"{create} {target}; mount --bind -o {access} {source} {target}")
        if self.container["securityContext"]["readOnlyRootFilesystem"]:
            script.append("mount -o remount,bind,ro root")
        user = self.spec["securityContext"]
        as_user = shlex.join([
            "setpriv", f"--reuid={user['runAsUser']}", f"--regid={user['runAsGroup']}",
            f"--groups={user['fsGroup']}", "--no-new-privs", "--bounding-set=-all",
            "env", "-i", "-C", self.container["workingDir"],
            *(f"{name}={value}" for name, value in variables.items()),
        ])
        command = shlex.join(map(expand, self.container["command"]))
        # /proc is still the outer one, so this is the process ID outside the container.
        script.append(f"read -r pid _ </proc/self/stat; echo $pid >{STATE}/{self.name}.pid")
        script.append(f"exec chroot root {as_user} {command}")
        enter = f"nsenter --target $(cat {STATE}/{self.name}.pid) --mount --pid --net --root --wd"
        (STATE / f"{self.name}.exec").write_text(f'exec {enter} {as_user} "$@"\n')
        isolate = ["nsenter", f"--net=/run/netns/{self.network}", "unshare", "-mp", "--kill-child"]
        with open(STATE / f"{self.name}.log", "ab") as log:
            self.process = subprocess.Popen(
                [*isolate, "bash", "-ec", "\n".join(script)], stdout=log, stderr=log
            )
        self.starts += 1
        self.failures = {}
        self.is_started = "startupProbe" not in self.container
        self.is_ready = "readinessProbe" not in self.container

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def send(self, number: signal.Signals) -> None:
        os.kill(int((STATE / f"{self.name}.pid").read_text()), number)

    def probe(self, kind: str) -> bool | None:
        """Runs a probe if it is due. Returns True if it passed, False if it failed too often."""
        probe, now = self.container.get(kind), time.monotonic()
        if not probe or now < self.probed_at.get(kind, 0) + probe["periodSeconds"]:
            return None
        self.probed_at[kind] = now
        ports = {port["name"]: port["containerPort"] for port in self.container["ports"]}
        port, timeout = ports[probe["httpGet"]["port"]], probe["timeoutSeconds"]
        try:
            connection = http.client.HTTPConnection(self.address, port, timeout=timeout)
            connection.request("GET", probe["httpGet"]["path"])
            passed = 200 <= connection.getresponse().status < 400
        except (OSError, http.client.HTTPException):
            passed = False
        self.failures[kind] = 0 if passed else self.failures.get(kind, 0) + 1
        if passed or self.failures[kind] >= probe["failureThreshold"]:
            return passed
        return None

    def run(self, secrets: Object, claims: Object) -> None:
        """Starts or restarts the container, and probes it."""
        volumes = self.prepare_volumes(secrets, claims)
        if not self.is_running():
            self.is_started = self.is_ready = False
            self.report()
            if volumes:
                self.start(volumes)
            return
        is_alive = self.probe("livenessProbe" if self.is_started else "startupProbe")
        if is_alive is False:
            self.send(signal.SIGKILL)
        elif is_alive:
            self.is_started = True
        if self.is_started and (is_ready := self.probe("readinessProbe")) is not None:
            self.is_ready = is_ready
        self.report()

    def terminate(self) -> None:
        """Runs the preStop hook, sends SIGTERM, and deletes the pod when the container ends."""
        hook = self.container.get("lifecycle", {}).get("preStop", {}).get("sleep", {})
        self.stop_at = self.stop_at or time.monotonic() + hook.get("seconds", 0)
        if not self.is_running():
            print("stopped", self.name, self.process and self.process.returncode, flush=True)
            api("DELETE", f"{CORE}/pods/{self.name}?gracePeriodSeconds=0")
        elif time.monotonic() >= self.stop_at and not self.is_signalled:
            self.is_signalled = True
            self.send(signal.SIGTERM)

    def report(self) -> None:
        container = {
            "name": self.container["name"], "image": self.container["image"], "imageID": "",
            "started": self.is_started, "ready": self.is_ready,
            "restartCount": max(self.starts - 1, 0), "state": {"running": {}},
        }
        if container == self.reported:
            return
        self.reported = container
        now = datetime.now(timezone.utc).strftime("%FT%TZ")
        ready = {"type": "Ready", "status": str(self.is_ready), "lastTransitionTime": now}
        api("PATCH", f"{CORE}/pods/{self.name}/status", {"status": {
            "phase": "Running", "podIP": self.address, "podIPs": [{"ip": self.address}],
            "conditions": [ready], "containerStatuses": [container],
        }})


def is_schedulable(pod: Object, claims: Object) -> bool:
    """Returns whether the pod's volume claims exist, and are not being deleted."""
    sources = filter(None, (each.get("persistentVolumeClaim") for each in pod["spec"]["volumes"]))
    found = (claims.get(source["claimName"]) for source in sources)
    return all(claim and "deletionTimestamp" not in claim["metadata"] for claim in found)


def publish_names() -> None:
    """Writes the names that the cluster's DNS would derive from the Services' endpoints."""
    lines = ["127.0.0.1 localhost"]
    for endpoints in api("GET", SLICES)["items"]:
        service = endpoints["metadata"]["labels"]["kubernetes.io/service-name"]
        for endpoint in endpoints["endpoints"] or []:
            if endpoint["conditions"]["ready"]:
                name = ".".join(filter(None, [endpoint.get("hostname"), service, NAMESPACE, "svc"]))
                lines.append(f"{endpoint['addresses'][0]} {name}")
    # Overwrite in place and pad, so that the containers never see an empty file.
    with open(STATE / "hosts", "r+") as hosts:
        hosts.write("\n".join(lines).ljust(2047) + "\n")


def main() -> None:
    (STATE / "hosts").touch()
    api("POST", "/api/v1/nodes", {"metadata": {"name": "machine"}})
    pods: dict[str, Pod] = {}
    while True:
        secrets, claims = by_name("secrets"), by_name("persistentvolumeclaims")
        for name, pod in by_name("pods").items():
            uid = pod["metadata"]["uid"]
            if uid not in pods:
                if not is_schedulable(pod, claims):
                    continue
                binding = {"metadata": {"name": name}, "target": {"name": "machine"}}
                api("POST", f"{CORE}/pods/{name}/binding", binding)
                pods[uid] = Pod(pod)
            if "deletionTimestamp" in pod["metadata"]:
                pods[uid].terminate()
            else:
                pods[uid].run(secrets, claims)
        publish_names()
        # The test reads this to prove that a rolling update kept the quorum.
        serving = [pod for pod in pods.values() if pod.is_ready and pod.is_running()]
        print("ready", sum("readinessProbe" in pod.container for pod in serving), flush=True)
        time.sleep(0.5)


main()
