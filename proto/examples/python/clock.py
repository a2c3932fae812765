"""The server's time. A phone's own clock can be minutes or years off."""

import secrets
from datetime import UTC, datetime

from uuid6 import UUID

from cluster import Cluster
from cupo.v1.access_service_pb2 import GetCallerRequest


class ServerClock:
    def __init__(self, cluster: Cluster) -> None:
        caller = cluster.call(lambda node: node.access.GetCaller, GetCallerRequest())
        self._offset = caller.server_time.ToDatetime(UTC) - datetime.now(UTC)

    def now(self) -> datetime:
        return datetime.now(UTC) + self._offset

    def request_id(self) -> str:
        """Returns a UUIDv7. The server rejects one whose time is far from its own."""
        milliseconds = int(self.now().timestamp() * 1000)
        return str(UUID(int=milliseconds << 80 | secrets.randbits(80), version=7))
