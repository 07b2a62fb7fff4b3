"""Finds an EchoField node of this machine and calls it. Needs only the standard library."""

import http.client
import json
from pathlib import Path
from typing import Any


def request(node: str, name: str, arguments: dict[str, Any]) -> http.client.HTTPResponse:
    """Sends a call, and returns the open response."""
    folders = [Path.home() / ".local/state/echofield", Path("/run/echofield")]
    records = [json.loads(file.read_text()) for folder in folders for file in folder.glob("*.json")]
    # After a crash, a record stays until the node starts again.
    for record in sorted(records, key=lambda record: record["started"], reverse=True):
        if record["node"] == node:
            token = Path(record["token_file"]).read_text().strip()
            connection = http.client.HTTPConnection(record["http"], timeout=60)
            connection.request("POST", "/v1/" + name, json.dumps(arguments), {"Authorization": "Bearer " + token})
            response = connection.getresponse()
            if response.status != http.HTTPStatus.OK:
                raise RuntimeError(response.read().decode())
            return response
    raise RuntimeError(f"no node {node} runs here, or this user may not call it")


def call(node: str, name: str, /, **arguments: object) -> dict[str, Any]:
    """Returns the answer to a call."""
    answer: dict[str, Any] = json.load(request(node, name, arguments))
    return answer
