"""Adds a task for another node, and waits for its result."""

import time

from echofield import call

task_id = call("base", "task.add", action="notify", on="van", params={"text": "check the pump"})["id"]
# Give such a loop an end: a task stays open while its machine is away, and also after it has expired.
for _ in range(60):
    task = call("base", "task.show", id=task_id)["task"]
    if task["status"] in ("done", "failed", "cancelled"):
        break
    time.sleep(1)
print(task["status"], "on", task["target"], [remark["text"] for remark in task["remarks"]] or task["why"])
print("van has a score of", call("base", "health.show", node="van").get("score"))
