#!/usr/bin/env python3
"""A wide-area network between namespaces, for kernels without netem.

Usage, inside check.sh: wan.py MILLISECONDS MACHINES...

Creates the namespace siteN for the Nth number of MACHINES, with the addresses 127.78.N.1 and up.
The caller's namespace is site 0. Each IP packet between two sites takes MILLISECONDS. A line
`N` on stdin cuts site N off from the other sites but site 0, and an empty line reconnects it. The
script prints a line when it is ready and after each change, and ends with stdin.
"""

import collections
import fcntl
import os
import select
import struct
import subprocess
import sys
import time

TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000
# The offset of the third byte of an IPv4 packet's destination, which is the site's number.
DESTINATION_SITE = 18


def connect(site: int, machines: int) -> int:
    """Gives a site its interface, and returns the descriptor at the other end of it."""
    name = f"site{site}"
    tunnel = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tunnel, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))

    commands = []
    inside = ""
    if site > 0:
        inside = f"ip netns exec {name} "
        commands += [f"ip netns add {name}", f"ip link set {name} netns {name}"]
        commands.append(f"{inside}bash -c own_loopback")
    commands.append(f"{inside}ip link set {name} up")
    for machine in range(1, machines + 1):
        address = f"127.78.{site}.{machine}/16"
        commands.append(f"{inside}ip address add {address} dev {name} scope global")
    subprocess.run(["bash", "-ec", "\n".join(commands)], check=True)
    return tunnel


def main() -> None:
    delay = float(sys.argv[1]) / 1000
    sizes = [1, *map(int, sys.argv[2:])]
    tunnels = [connect(site, machines) for site, machines in enumerate(sizes)]
    in_flight: collections.deque[tuple[float, tuple[int, int], bytes]] = collections.deque()
    cut_off = None
    print(flush=True)

    while True:
        timeout = max(0, in_flight[0][0] - time.monotonic()) if in_flight else None
        for ready in select.select([0, *tunnels], [], [], timeout)[0]:
            data = os.read(ready, 65536)
            if ready == 0:
                if not data:
                    return
                cut_off = int(data) if data.strip() else None
                print(flush=True)
            elif data[0] >> 4 == 4 and data[DESTINATION_SITE] < len(tunnels):
                ends = (tunnels.index(ready), data[DESTINATION_SITE])
                in_flight.append((time.monotonic() + delay, ends, data))

        while in_flight and in_flight[0][0] <= time.monotonic():
            _, ends, packet = in_flight.popleft()
            if cut_off not in ends or 0 in ends:
                os.write(tunnels[ends[1]], packet)


main()
