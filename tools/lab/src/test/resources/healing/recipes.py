"""Breaks the machine that recipes.sh made: recipes.py PLAN.

The plan is JSON: the nodes, and for each recipe its false alarms and its fault. Prints as JSON what changed on the machine
after each round of false alarms and after the faults, what the nodes did before the faults, and what never happened.
"""
import json
import os
import re
import subprocess
import sys
import time
import urllib.request
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# A rule acts after 6 s.
QUIET_SECONDS = 7
# Counted in polls, so that a slow machine stretches a wait.
POLLS_MAX = 150
FOLDERS = ("/data", "/etc", "/srv", "/usr/lib/nagios", "/usr/local", "/var")
# What the nodes and the services themselves write.
LEFT_OUT = ("/srv/lab", "/data/rtl433.log", "/var/log/journal", "/var/log/wtmp")
# SD_MESSAGE_UNIT_STARTED of systemd
UNIT_STARTED = "39f53479d3a045ac8e11786248231fbf"
BEGUN = time.monotonic()

threads = ThreadPoolExecutor(32)
missed = []


def say(what):
    print(f"{time.monotonic() - BEGUN:5.1f} s: {what}", file=sys.stderr, flush=True)


def until(what, is_so):
    polls = 0
    while not is_so():
        polls += 1
        if polls > POLLS_MAX:
            say(f"not so: {what}")
            missed.append(what)
            return
        time.sleep(0.3)
    say(what)


def output(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def run_all(commands):
    """Runs shell commands at once, to their end."""
    list(threads.map(lambda command: subprocess.run(["bash", "-c", command], stdout=sys.stderr, check=True), commands))


def files():
    """Size, time and number of each file."""
    found = {}
    for top in FOLDERS:
        for folder, _, names in os.walk(top):
            for path in (os.path.join(folder, name) for name in names):
                try:
                    status = os.lstat(path)
                except FileNotFoundError:
                    continue
                if not path.startswith(LEFT_OUT):
                    found[path] = (status.st_size, status.st_mtime_ns, status.st_ino)
    return found


def processes():
    """The service of each process that has no parent, by its number and start. Without the nodes."""
    found = {}
    for folder in Path("/proc").glob("[0-9]*"):
        try:
            service = re.search(r"([^/]*)\.service", (folder / "cgroup").read_text())
            status = (folder / "stat").read_text().rpartition(") ")[2].split()
        except (FileNotFoundError, ProcessLookupError):
            continue
        if service and not service[1].startswith("node-") and status[1] == "1":
            found[folder.name, status[19]] = service[1]
    return found


def events():
    """How often each service was started, each program of recipes.sh ran, and each message was told."""
    journal = output("journalctl", "-q", "-o", "json", "--output-fields=UNIT", f"MESSAGE_ID={UNIT_STARTED}")
    counts = Counter("started " + json.loads(line)["UNIT"].removesuffix(".service") for line in journal.splitlines())
    runs = Path("/run/calls")
    counts.update(runs.read_text().splitlines() if runs.exists() else [])
    for log in Path("/srv/lab").glob("node-*/notifications.log"):
        counts.update("told " + line.partition(" ")[2] for line in log.read_text().splitlines())
    return counts


def snapshot():
    return events(), processes(), files()


def changes(before):
    (events_then, processes_then, files_then), (events_now, processes_now, files_now) = before, snapshot()
    found = list((events_now - events_then).elements())
    for process in processes_then.keys() ^ processes_now.keys():
        service = processes_then.get(process) or processes_now[process]
        if f"started {service}" not in found:
            found.append(f"{'ended' if process in processes_then else 'new'} process of {service}")
    for path in files_then.keys() | files_now.keys():
        if files_then.get(path) != files_now.get(path):
            found.append(f"{'deleted' if path not in files_now else 'wrote'} {path}")
    return sorted(found)


def start(node):
    file = Path("/srv/lab", node["name"] + ".yaml")
    file.write_text(node["configuration"])
    surroundings = (f"--setenv=JAVA_HOME={plan['java']}", "--setenv=HOME=/srv/lab")
    output("systemd-run", "-q", "--unit=" + node["name"], *surroundings, plan["program"], "agent", "run", "-c", str(file))


def metrics(node, pattern):
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{node['port']}/metrics", timeout=600) as page:
            return dict(re.findall(pattern, page.read().decode()))
    except OSError:
        return {}


def unwell(node):
    """The readings of a node that are not as they should be, and those that it should have."""
    states = metrics(node, r'echofield_health_reading_state\{reading="(\w+)"\} (\d)')
    return {name for name, state in states.items() if state != "0"} | (set(node["readings"]) - states.keys())


def are_well():
    return not any(unwell(node) for node in plan["nodes"])


def are_content():
    """Whether no node has a task that is not done."""
    tasks = [metrics(node, r'echofield_tasks\{status="(\w+)"\} (\d+)') for node in plan["nodes"]]
    return all(found and not any(int(found.get(s, 0)) for s in ("open", "claimed", "running", "failed")) for found in tasks)


def deeds():
    """What the nodes say that they did."""
    return [line for line in output("journalctl", "-q", "-o", "cat", "-u", "node-*").splitlines() if " action=" in line]


def explained(deed):
    """Why a node did something: the history of its task."""
    task = re.search(r"task=(\w+)", deed).group(1)
    for node in plan["nodes"]:
        command = (plan["program"], "task", "history", task, "-c", f"/srv/lab/{node['name']}.yaml")
        surroundings = {"JAVA_HOME": plan["java"], "HOME": "/srv/lab", "PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
        told = subprocess.run(command, capture_output=True, text=True, env=surroundings)
        if told.returncode == 0:
            yield told.stdout


def false_alarms(alarms):
    run_all(alarm["do"] for alarm in alarms)
    before = snapshot()
    expected = {alarm["seen"] for alarm in alarms} - {""}
    until(f"the nodes see {sorted(expected)}", lambda: expected <= set().union(*map(unwell, plan["nodes"])))
    time.sleep(QUIET_SECONDS)
    return changes(before)


def main():
    recipes = plan["recipes"]
    list(threads.map(start, plan["nodes"]))
    until("all is well", are_well)
    rounds = []
    for number in range(max(len(recipe["alarms"]) for recipe in recipes)):
        rounds.append(false_alarms([recipe["alarms"][number] for recipe in recipes if number < len(recipe["alarms"])]))
    run_all(recipe["over"] for recipe in recipes)
    until("all is well again", are_well)
    early = deeds()
    for deed in early:
        print(*explained(deed), sep="\n", file=sys.stderr)

    run_all(recipe["fault"] for recipe in recipes)
    before = snapshot()
    say("all is broken")
    expected = sorted(event for recipe in recipes for event in recipe["repair"])
    until("all is repaired", lambda: changes(before) == expected and are_content())
    time.sleep(QUIET_SECONDS)
    print(json.dumps({"rounds": rounds, "early": early, "repaired": changes(before), "missed": missed}))
    print(*deeds(), sep="\n", file=sys.stderr)


plan = json.loads(sys.argv[1])
main()
