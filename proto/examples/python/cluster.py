"""A client that fails over between the nodes of a cluster."""

from __future__ import annotations

import random
import sys
import time
from collections.abc import Callable
from typing import TypeVar

import grpc

from cupo.v1.access_service_pb2_grpc import AccessServiceStub
from cupo.v1.booking_service_pb2_grpc import BookingServiceStub
from cupo.v1.capacity_service_pb2_grpc import CapacityServiceStub

MAX_ATTEMPTS = 20
TIMEOUT_SECONDS = 10
RETRYABLE = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED)

Input = TypeVar("Input")
Output = TypeVar("Output")


class Node:
    def __init__(self, url: str) -> None:
        if url.startswith("http://"):
            channel = grpc.insecure_channel(url.removeprefix("http://"))
        else:
            credentials = grpc.ssl_channel_credentials()
            channel = grpc.secure_channel(url.removeprefix("https://"), credentials)
        self.url = url
        self.channel = channel
        self.access = AccessServiceStub(channel)
        self.bookings = BookingServiceStub(channel)
        self.capacity = CapacityServiceStub(channel)


class Cluster:
    def __init__(self, urls: list[str]) -> None:
        self.token = ""
        self._nodes = [Node(url) for url in urls]
        self._current = 0

    def call(
        self, method: Callable[[Node], grpc.UnaryUnaryMultiCallable[Input, Output]], request: Input
    ) -> Output:
        """Tries the nodes in turn. All attempts share a request ID, so only one is applied."""
        metadata = (("authorization", f"Bearer {self.token}"),) if self.token else ()
        attempt = 1
        while True:
            node = self._nodes[self._current]
            try:
                return method(node)(request, metadata=metadata, timeout=TIMEOUT_SECONDS)
            except grpc.RpcError as error:
                if attempt == MAX_ATTEMPTS or error.code() not in RETRYABLE:
                    raise
            print(f"{node.url} is unavailable; retrying", file=sys.stderr)
            self._current = (self._current + 1) % len(self._nodes)
            attempt += 1
            # The jitter keeps apps from all retrying at once.
            time.sleep(random.uniform(0.5, 1.5))
