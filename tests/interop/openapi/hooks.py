"""Schemathesis hooks for check.sh."""

import re
from typing import Any

import schemathesis


@schemathesis.hook
def before_call(_context: Any, case: schemathesis.Case[Any], _kwargs: Any) -> None:
    """Caps a valid deadline at 10 seconds, which is less than the request timeout of check.sh.

    A read with a `min_revision` that the cluster never reaches waits until its deadline.
    """
    timeout = case.headers.get("grpc-timeout")
    if re.fullmatch(r"[1-9][0-9]S", str(timeout)):
        case.headers["grpc-timeout"] = "10S"
