"""Prints each status of a new task, from the node's events."""

import json

from echofield import call, request

events = request("base", "events", {})  # first, so that no event is missed
task_id = call("base", "task.add", action="collect-diagnostics", on="van")["id"]
for event in map(json.loads, events):
    if event["event"] == "task" and event["id"] == task_id:
        print(event["status"])
        if event["status"] in ("done", "failed", "cancelled"):
            break
else:
    raise SystemExit("the agent has stopped")
