package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Bad configurations and exactly what is told of them. */
class SettingsFaultsTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
  }

  @Test
  void loadingOnlySettingsThrowsTheFirstFault() throws AgentException {
    assertThat(machine.load(AgentFlags.none()).orElseThrow().topicRoot()).isEqualTo("swarm");
    AgentFlags typed = AgentFlags.none().with(Flag.NODE_ID, "A").with(Flag.HTTP, "x");
    assertThatThrownBy(() -> machine.load(typed).orElseThrow())
        .isInstanceOfSatisfying(
            AgentException.class, e -> assertThat(e.exit()).isEqualTo(Exit.USAGE))
        .hasMessageStartingWith("--node-id: ")
        .hasMessageEndingWith(" (and 1 more)");
    machine.file("helth: 1");
    assertThatThrownBy(() -> machine.load(AgentFlags.none()).orElseThrow())
        .isInstanceOfSatisfying(
            AgentException.class, e -> assertThat(e.exit()).isEqualTo(Exit.CONFIG))
        .hasMessageContaining("unknown key `helth`");
  }

  static Stream<Arguments> badFiles() {
    return Stream.of(
        bad(
            "unknown key",
            "helth: {interval: 5s}",
            "1:1: unknown key `helth`; the nearest known key is `health`"),
        bad(
            "unknown key below",
            "sync:\n  intervall: 5s",
            "2:3: unknown key `sync.intervall`; the nearest known key is `sync.interval`"),
        bad(
            "other spelling of a key",
            "nodeId: a",
            "1:1: unknown key `nodeId`; the nearest known key is `node_id`"),
        bad(
            "names",
            "node_id: Rover_7\ntopic_root: toolongname\ncell: A",
            "1:10: node_id: must be 1 to 32 characters of a-z, 0-9 and - (not first), not "
                + "`Rover_7`; write for example `rover-7`",
            "2:13: topic_root: must be 1 to 8 characters of a-z, 0-9 and -, not `toolongname`; "
                + "choose another name",
            "3:7: cell: must be 1 to 32 characters of a-z, 0-9 and -, not `A`; choose another name"),
        bad(
            "labels",
            "labels: {Site: x, y: ''}",
            "1:10: labels: a name must match [a-z0-9][a-z0-9_.-]{0,31}, not `Site`; rename it",
            "1:22: labels.y: must be 1 to 64 characters in one line; shorten it"),
        bad(
            "topics of the swarm itself",
            """
            topic_root: sea
            remediation:
              actions:
                a: {handler: notify, text: x, topic: sea/health/van}
                b: {handler: notify, text: x, topic: {one_of: [swarm/x, sea]}}
            """,
            "4:5: topic: must not be below sea/, where the nodes exchange their own data, not "
                + "`sea/health/van`; correct it",
            "5:5: topic: must not be below sea/, where the nodes exchange their own data, not "
                + "`sea`; correct it"),
        bad(
            "durations",
            "health: {interval: 31x}\nsync: {interval: 10ms, max_age: 400d}",
            "1:20: health.interval: must be a duration, not `31x`; write it like 30s, 5m or 2h",
            "2:18: sync.interval: must be 100ms to 1d, not `10ms`; write 100ms",
            "2:33: sync.max_age: must be 1s to 365d, not `400d`; write 365d"),
        bad(
            "a lease",
            "sync: {interval: 20s, lease: 1m}",
            "1:30: sync.lease: must be 4 times sync.interval (20s) or more, not `1m`; write 80s"),
        bad(
            "flat keys for intervals",
            "health_interval_seconds: 30\nsync_interval_seconds: 2.5\nmax_sync_age_seconds:",
            "1:1: unknown key `health_interval_seconds`; use `health.interval`,"
                + " like `health: {interval: 30}`",
            "2:1: unknown key `sync_interval_seconds`; use `sync.interval`,"
                + " like `sync: {interval: 2.5}`",
            "3:1: unknown key `max_sync_age_seconds`; use `sync.max_age`,"
                + " like `sync: {max_age: 30s}`"),
        bad(
            "broker",
            "broker: {enabled: oui, bind: mast, port: 70000, anonymous: all, prot: 1}",
            "1:19: broker.enabled: must be true or false, not `oui`; write one of these words",
            "1:30: broker.bind: must be an address of this machine, not `mast`; "
                + "write 127.0.0.1, or 0.0.0.0 to let other machines in",
            "1:42: broker.port: must be a whole number from 0 to 65535, not `70000`; "
                + "use a number in this range",
            "1:60: broker.anonymous: must be one of health, none, not `all`; "
                + "write one of these words",
            "1:65: unknown key `broker.prot`; the nearest known key is `broker.port`"),
        bad(
            "a key that is the contrary",
            "broker: {secure: true}",
            "1:10: unknown key `broker.secure`; its opposite is `broker.insecure`"),
        bad(
            "a value in place of keys",
            "broker: true",
            "1:9: broker: must be a mapping, not `true`; see the sample"),
        bad(
            "keys that stand too far left",
            """
            health:
            interval: 30s
            checks:
            rules: []
            mode: auto
            """,
            "2:1: unknown key `interval`; it belongs below `health` or `sync`",
            "3:1: unknown key `checks`; it belongs below `health`",
            "4:1: unknown key `rules`; it belongs below `notices` or `remediation`",
            "5:1: unknown key `mode`; it belongs below `remediation`"),
        bad(
            "keys that stand too far left or right",
            """
            health:
              checks:
                service:
                web: running
              log_level: info
            log: debug
            alerts: x
            """,
            "4:5: unknown key `health.checks.web`; "
                + "if it belongs below `health.checks.service`, indent it",
            "5:3: unknown key `health.log_level`; it belongs at the top level",
            "6:1: unknown key `log`; the nearest known key is `log_level`",
            "7:1: unknown key `alerts`; remove it"),
        bad(
            "checks without a value",
            """
            health:
              checks:
                reach: {wan: 192.0.2.1,192.0.2.2, lte, x: {any: a,b, after: }}
                disk: {critical, usb, /srv/video, video:/srv/video}
                plugin: {clock: /x/check -w 1,2}
                service:
                  db:
            """,
            "3:28: health.checks.reach.192.0.2.2: has no value; "
                + "a list needs brackets: `wan: [192.0.2.1, 192.0.2.2, lte]`",
            "3:39: health.checks.reach.lte: has no value; write the host to check, like "
                + "192.0.2.1, but a list needs brackets: `wan: [192.0.2.1, 192.0.2.2, lte]`",
            "3:55: unknown key `health.checks.reach.x.b`; a list needs brackets: `any: [a, b]`",
            "3:58: health.checks.reach.x.after: has no value; write one or remove the key",
            "4:22: health.checks.disk.usb: has no value; "
                + "write a folder on that disk, like /srv/video",
            "4:27: health.checks.disk./srv/video: has no value; "
                + "write a name before it: `NAME: /srv/video`",
            "4:39: `video:/srv/video` has no value; "
                + "add a space after the colon: `video: /srv/video`",
            "5:35: health.checks.plugin.2: has no value; "
                + "a value with a comma needs quotes: `clock: \"/x/check -w 1,...\"`",
            "7:7: health.checks.service.db: has no value; " + "write a liveness probe, or running"),
        bad(
            "limits and lists without a value",
            """
            remediation:
              limits: {restart}
              actions:
                a: {handler: command, command: "/x/y {port}", port: {one_of: }}
                b: {handler: notify, text: disk is full, call Bob}
            """,
            "2:12: remediation.limits.restart: has no value; write `3 per hour` or `1 in 6h`",
            "4:58: remediation.actions.a.port.one_of: has no value; write one or remove the key",
            "5:46: unknown key `remediation.actions.b.call Bob`; "
                + "a value with a comma needs quotes: `text: \"disk is full,...\"`"),
        bad(
            "what other versions do",
            """
            homeassistant: {discovery: true, entity: x}
            discovery: {mdns: true, any_broker: true}
            broker: {websocket_port: 8083}
            """,
            "1:34: unknown key `homeassistant.entity`; known keys: discovery, prefix",
            "2:25: `discovery.any_broker` is not supported by this version; "
                + "remove it or write false",
            "3:10: `broker.websocket_port` is not supported by this version; remove it or write 0"),
        bad(
            "what browsers and other programs get",
            """
            http: {page: 8443, metrics: maybe}
            homeassistant: {discovery: true, prefix: swarm/ha}
            tasks: {event: true}
            """,
            "1:14: http.page: must be HOST:PORT, not `8443`; write it like 127.0.0.1:8480",
            "1:29: http.metrics: must be true or false, not `maybe`; write one of these words",
            "2:42: homeassistant.prefix: must not be below swarm/, where the nodes exchange their "
                + "own data; use Home Assistant's discovery prefix",
            "3:9: unknown key `tasks.event`; the nearest known key is `tasks.events`"),
        bad(
            "links that other versions have",
            """
            links:
              - {name: hq, bundle: /media/stick}
            """,
            "2:16: `links[0].bundle` is not supported by this version; remove it"),
        bad(
            "links over Meshtastic radios",
            """
            links:
              - {meshtastic: true, channel: farm}
              - {meshtastic: usb, rate: 1200bps}
              - {meshtastic: usb}
              - {meshtastic: mast, channel: twelve-bytes}
            """,
            "2:18: links[0].meshtastic: must be usb, a serial port or the radio's address, not "
                + "`true`; write it like usb, /dev/ttyACM0 or 192.0.2.30",
            "3:23: unknown key `links[1].rate`; remove it",
            "4:5: links[2]: links `radio` and `radio-2` have the same address; remove one of them",
            "5:33: links[3].channel: must be the name of a channel of the radio, at most 11 bytes, "
                + "not `twelve-bytes`; write it as the radio's app shows it"),
        bad(
            "links to a radio, and to a broker that others run",
            """
            links:
              - {mqtt: "mqtt://a", frame_bytes: 200}
              - {mqtt: "mqtt://b", profile: radio, frame_bytes: 100, rate: fast, airtime: 101}
              - {mqtt: "mqtt://c", profile: wifi, client_id: "", topic_prefix: "fleet/#"}
              - {mqtt: "mqtt://d", swarm: true, topic_prefix: fleet}
              - {mqtt: "mqtt://e/mqtt"}
              - {mqtt: ["mqtt://f", "mqtts://g"]}
              - {mqtt: "mqtt://h", profile: radio, rate: 300bps, airtime: 1}
              - {mqtt: "mqtt://i", profile: radio, metered: true}
              - {http: "http://j", metered: 50}
            """,
            "2:12: links[0].mqtt: `frame_bytes`, `rate` and `airtime` are for a radio; "
                + "write `profile: radio` too",
            "3:53: links[1].frame_bytes: must be a whole number from 180 to 4096, not `100`; "
                + "use a number in this range",
            "3:64: links[1].rate: must be the bits per second of the channel, from 50bps to "
                + "10000kbps, not `fast`; write it like 1200bps",
            "3:79: links[1].airtime: must be a whole number from 1 to 100, not `101`; "
                + "use a number in this range",
            "4:33: links[2].profile: must be lan or radio, not `wifi`; write one of them",
            "4:50: links[2].client_id: must be 1 to 128 characters, not ``; write the id in full",
            "4:68: links[2].topic_prefix: must be topic levels without + and #, at most 200 "
                + "characters, not `fleet/#`; write them like fleet/alpha",
            "5:12: links[3].mqtt: a broker of the swarm itself takes neither `client_id` nor "
                + "`topic_prefix`; leave them out",
            "6:12: links[4].mqtt: has a path, which is only valid for WebSocket; write ws://"
                + " or wss://, "
                + "or remove the path",
            "7:12: links[5].mqtt: the addresses of one link must lead to one broker or cluster "
                + "and differ in host and port alone; make two links",
            "8:12: links[6].mqtt: this `airtime` leaves less than 1 byte a second at this"
                + " `rate`; raise one of them",
            "9:12: links[7].mqtt: `metered` does not apply to radio links; leave out"
                + " `metered` or `profile: radio`",
            "10:33: links[8].metered: must be true, false or a monthly budget, not `50`; "
                + "write it like 50MB a month, 50MB/month or 1.5GB"),
        bad(
            "links that contradict",
            """
            links:
              - {name: a, files: /a}
              - {name: a, files: /b}
              - {name: c, files: /a}
              - {files: /d, mqtt: "mqtt://d"}
              - {name: e}
              - f
              - {mqtt: "mqtt://g?name=x", name: y}
              - {mqtt: "mqtt://h", password_file: y}
              - {mqtt: "mqtt://i", username: z, swarm: true}
            """,
            "3:5: links[1]: two links are called `a`; rename one of them",
            "4:5: links[2]: links `a` and `c` have the same address; remove one of them",
            "5:5: links[3]: a link can have only one transport; make two links",
            "6:5: links[4]: nothing to link to; give mqtt: mqtt://HOST or files: DIR",
            "7:5: links[5]: must be a mapping, not `f`; see the sample",
            "8:12: links[6].mqtt: an option is set both in the address and as a key; remove one",
            "9:12: links[7].mqtt: a password needs a user name; add one",
            "10:12: links[8].mqtt: a swarm's account needs neither user name nor password; "
                + "remove them, or remove `swarm`"),
        bad(
            "how a broker is known",
            """
            links:
              - {mqtt: "mqtts://a", ca_file: /none/ca.pem}
              - {mqtt: "mqtts://b?ca_file=/dev/null"}
              - {mqtt: "mqtts://c", pin: abc}
              - {mqtt: "mqtt://d", pin: aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA}
              - {mqtt: "mqtts://e", swarm: true}
              - {mqtt: "mqtts://f", client_key: f.key}
              - {mqtt: "ws://g", client_cert: g.pem}
              - {http: "https://h", alpn: x}
              - {mqtt: "mqtts://i", alpn: "a,b"}
            """,
            "2:34: links[0].ca_file: there is no file /none/ca.pem; "
                + "correct the name or copy the file there",
            "3:12: links[1].mqtt: ca_file: /dev/null holds no certificate; "
                + "specify a PEM file with certificates",
            "4:30: links[2].pin: must be the 43 characters of a broker's key, not `abc`; "
                + "copy all of them",
            "5:12: links[3].mqtt: `pin` and `ca_file` are for TLS; write mqtts://",
            "6:12: links[4].mqtt: a TLS link to the swarm's own broker needs the broker's"
                + " key; set `pin`",
            "7:12: links[5].mqtt: a `client_key` needs its certificate; set `client_cert`",
            "8:12: links[6].mqtt: `client_cert`, `client_key` and `alpn` are for TLS; write wss://",
            "9:12: links[7].http: `alpn` is for links to MQTT brokers; leave it out",
            "10:31: links[8].alpn: must be the name of one protocol, not `a,b`; "
                + "write it like x-amzn-mqtt-ca"),
        bad(
            "addresses of brokers",
            """
            links:
              - {mqtt: "a:1883"}
              - {mqtt: "mqtt://b:99999"}
              - {mqtt: "mqtt://u@c?nme=x"}
              - {mqtt: "mqtt://u%@d"}
              - {mqtt: "mqtt://me:verysecret@e"}
              - {mqtt: "mqtt://me:very@secret@f"}
            """,
            "2:12: links[0].mqtt: must be an address of a broker, not `a:1883`; "
                + "write it like mqtt://192.0.2.7:1883",
            "3:12: links[1].mqtt: must have a port from 1 to 65535, not 99999; correct it",
            "4:12: links[2].mqtt: unknown option `nme`; the nearest known one is `name`",
            "5:12: links[3].mqtt: must not have a lone %; write it as %25",
            "6:12: links[4].mqtt: must not hold a password; write it into a file (chmod 600)"
                + " and set password_file",
            "7:12: links[5].mqtt: must be an address of a broker; "
                + "write it like mqtt://192.0.2.7:1883"),
        bad(
            "checks",
            """
            health:
              checks:
                disk: {degraded: 2}
                memory: {degraded: 101}
                load: {degraded: 5, critical: 1}
                clock: {}
                memry: {}
            """,
            "3:11: health.checks.disk.critical: must not be above degraded, but they are 3 and 2; "
                + "give both",
            "4:24: health.checks.memory.degraded: must be a number from 0 to 100, not `101`; "
                + "write it with at most three decimals and without a unit",
            "5:11: health.checks.load.critical: must not be below degraded, but they are 1 and 5; "
                + "give both",
            "6:5: `health.checks.clock` is not supported by this version; remove it",
            "7:5: unknown key `health.checks.memry`; "
                + "the nearest known key is `health.checks.memory`"),
        bad(
            "actions",
            """
            remediation:
              mode: atuo
              actions:
                notify: {handler: notify}
                Bad_Name: {handler: notify}
                a: {handler: restart-service}
                b: {path: /x}
                c: {handler: clean-directory, path: {default: /x}, older_than: soon}
                d: {handler: clean-directory, path: ../x}
                e: {handler: clean-directory, path: /x, older_than: {min: 2d, max: 1d}}
                f: {handler: clean-directory, path: /x, older_than: 1d, recursive: {min: 1}}
                g: {handler: clean-directory, path: /x, older_than: 1d, max_files: {default: 0}}
                h: {handler: clean-directory, path: /x/y, older_than: 1d, max_fils: 3}
                i: [a]
            """,
            "2:9: remediation.mode: must be one of off, dry-run, approve, auto, not `atuo`; "
                + "the nearest is `auto`",
            "4:5: remediation.actions.notify: is built in and cannot be redefined; choose"
                + " another name",
            "5:5: remediation.actions: a name must be 1 to 32 characters of a-z, 0-9 and - "
                + "(not first), not `Bad_Name`; rename it",
            "6:18: remediation.actions.a.handler: must be one of clean-directory, "
                + "collect-diagnostics, command, notify, poweroff, reboot, restart, not `restart-service`; write one of these words",
            "7:8: remediation.actions.b.handler: is missing; name one of clean-directory, "
                + "collect-diagnostics, command, notify, poweroff, reboot, restart",
            "8:41: remediation.actions.c.path: must be a constant, or a task could choose"
                + " any folder; "
                + "write one path",
            "8:68: remediation.actions.c.older_than: must be a time span like 90s, 5m, 2h or 7d, "
                + "not `soon`; correct it",
            "9:8: remediation.actions.d.older_than: is missing; clean-directory needs it",
            "9:41: remediation.actions.d.path: must be an absolute path without . or .., "
                + "not `../x`; correct it",
            "10:57: remediation.actions.e.older_than: min must not be above max; "
                + "correct one of them",
            "11:72: remediation.actions.f.recursive: must not have min or max; remove them",
            "12:82: remediation.actions.g.max_files.default: must be 1 to 100000; correct it",
            "13:63: unknown key `remediation.actions.h.max_fils`; "
                + "the nearest known key is `remediation.actions.h.max_files`",
            "14:8: remediation.actions.i: must be a mapping, not a list; see the sample"),
        bad(
            "rules",
            """
            remediation:
              actions:
                broken: {handler: clean-directory, path: x, older_than: 1d}
              rules:
                - {when: "disk.free_pct < 10", do: broken}
                - {when: "disk.free_pct <> 10", do: clean-own-temp}
                - {when: "disk.free_pct < 10", do: clean-own-tmp}
                - {when: "disk.free_pct < 10", do: notify}
                - {when: "disk.free_pct < 10"}
                - {do: clean-own-temp, name: x}
            """,
            "3:46: remediation.actions.broken.path: must be an absolute path without . or .., "
                + "not `x`; correct it",
            "6:14: remediation.rules[1].when: not a condition, column 16: expected a number with "
                + "at most three decimals; write it like `disk_free_pct < 10 for 3 cycles`",
            "7:40: remediation.rules[2].do: no action `clean-own-tmp`; "
                + "the nearest is `clean-own-temp`",
            "8:40: remediation.rules[3].do: a rule cannot pass `text` to `notify`; "
                + "define an action with handler notify where it is fixed or has a default",
            "9:7: remediation.rules[4].do: is missing; write {when: CONDITION, do: ACTION}",
            "10:7: remediation.rules[5].when: is missing; write {when: CONDITION, do: ACTION}",
            "10:28: unknown key `remediation.rules[5].name`; known keys: do, mode, when"),
        bad(
            "peers",
            "peers: [a, B, [c]]",
            "1:12: peers: must be 1 to 32 characters of a-z, 0-9 and - (not first), not `B`; "
                + "write for example `b`",
            "1:15: peers: must be a single value, not a list; write one"),
        bad(
            "the rest",
            "log_level: verbose\nhttp: {bind: 192.0.2.1, port: x}\nlinks: {a: b}\nnode_id: [a]",
            "1:12: log_level: must be one of trace, debug, info, warn, error, not `verbose`; "
                + "write one of these words",
            "2:14: http.bind: must be a loopback address in this version, not `192.0.2.1`; "
                + "write 127.0.0.1",
            "2:31: http.port: must be a whole number from 0 to 65535, not `x`; "
                + "use a number in this range",
            "3:8: links: must be a list, not a mapping; write [a, b] or lines with `-`",
            "4:10: node_id: must be a single value, not a list; write one"));
  }

  static Stream<Arguments> badYaml() {
    String deep = "a: " + "[".repeat(13) + "]".repeat(13);
    String aliases = "labels: {a: &x b}\npeers: [" + "*x, ".repeat(17) + "c]";
    return Stream.of(
        bad(
            "key twice",
            "node_id: a\nnode_id: b",
            "2:1: `node_id` appears twice, first in line 1; remove one"),
        bad(
            "tags",
            "node_id: !!str a\ndata_dir: !x b",
            "1:10: tags like `tag:yaml.org,2002:str` are not supported; remove it",
            "2:11: tags like `!x` are not supported; remove it"),
        bad(
            "alias of nothing",
            "node_id: *nope",
            "1:10: no anchor `nope` before this alias; write it out"),
        bad(
            "alias of itself",
            "peers: &x [*x]",
            "1:12: no anchor `x` before this alias; write it out",
            "1:12: peers: must be a single value, not nothing; write one"),
        bad("aliases", aliases, "2:73: more than 16 aliases; write the values out"),
        bad("levels", deep, "1:15: more than 12 levels; reduce the nesting"),
        bad(
            "no blank behind colons",
            "node_id:a\n# x\ntopic_root:'sea'\nlinks: []",
            "1:1: `node_id:a` has no value; add a space after the colon: `node_id: a`",
            "3:1: `topic_root:'sea'` has no value; "
                + "add a space after the colon: `topic_root: sea`"),
        bad(
            "no blank behind the last colon",
            "sync:\n  max_age: 20m\n  interval:10s # x\n",
            "3:3: `interval:10s` has no value; add a space after the colon: `interval: 10s`"),
        bad(
            "no blank behind the only colon",
            "links:\n  - files:/x",
            "2:5: links[0]: must be a mapping, not `files:/x`; "
                + "add a space after the colon: `files: /x`"),
        bad("a list", "[a, b]", "1:1: must be a mapping, not a list; see the sample"),
        bad("text", "text", "1:1: must be a mapping, not `text`; see the sample"),
        bad(
            "two documents",
            "node_id: a\n---\nnode_id: b",
            "3:1: multiple YAML documents are not supported; merge them"),
        bad(
            "open quote",
            "node_id: \"a\n",
            "2:1: invalid YAML: found unexpected end of stream; check indentation and quotes"),
        bad(
            "two colons",
            "a: b: c",
            "1:5: invalid YAML: mapping values are not allowed here; check indentation and quotes"),
        bad(
            "key is a list",
            "? [a]\n: b",
            "1:3: a key must be a word, not a list; write `key: value`"),
        bad(
            "control character in a value",
            "node_id: \"a\\u0007b\"",
            "1:10: node_id: must be 1 to 32 characters of a-z, 0-9 and - (not first), not `a?b`; "
                + "write for example `a-b`"));
  }

  private static Arguments bad(String name, String yaml, String... lines) {
    return Arguments.of(name, yaml, Stream.of(lines).map("echo_config.yaml:"::concat).toList());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"badFiles", "badYaml"})
  void allFaultsOfABadFileAreReportedTogether(String name, String yaml, List<String> lines) {
    assertThat(machine.file(yaml).faults(AgentFlags.none())).isEqualTo(lines);
  }

  static Stream<Arguments> badFlags() {
    return Stream.of(
        Arguments.of(
            Flag.NODE_ID,
            "A!",
            "--node-id: must be 1 to 32 characters of a-z, 0-9 and - (not first), not `A!`; "
                + "write for example `a-`"),
        Arguments.of(
            Flag.HEALTH_INTERVAL,
            "soon",
            "--health-interval: must be a duration, not `soon`; write it like 30s, 5m or 2h"),
        Arguments.of(
            Flag.SYNC_INTERVAL, "2d", "--sync-interval: must be 100ms to 1d, not `2d`; write 1d"),
        Arguments.of(
            Flag.MAX_SYNC_AGE, "0", "--max-sync-age: must be 1s to 365d, not `0`; write 1s"),
        Arguments.of(
            Flag.SWARM,
            "My Swarm",
            "--swarm: must be 1 to 8 characters of a-z, 0-9 and -, not `My Swarm`; "
                + "choose another name"),
        Arguments.of(
            Flag.LINK,
            "mast",
            "--link: must begin with mqtt://, https:// or file:; "
                + "write it like mqtt://192.0.2.7:1883 or file:/srv/swarm"),
        Arguments.of(
            Flag.LINK,
            "http://hq:x",
            "--link: must be the address of a node, not `http://hq:x`; "
                + "write it like https://192.0.2.7:8480"),
        Arguments.of(
            Flag.LINK,
            "http://hq?pin=aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA",
            "--link: `pin` and `ca_file` are for TLS; write https://"),
        Arguments.of(
            Flag.LINK,
            "https://rover:secret@hq",
            "--link: must not hold a password; write it into a file (chmod 600) and set"
                + " password_file"),
        Arguments.of(
            Flag.LINK,
            "mqtt://h?profile=slow",
            "--link: profile: must be lan or radio, not `slow`; write one of them"),
        Arguments.of(
            Flag.LINK,
            "mqtt://h?swarm=1",
            "--link: swarm: must be true or false, not `1`; write one of these words"),
        Arguments.of(
            Flag.LINK, "mqtt://h?password_file=p", "--link: a password needs a user name; add one"),
        Arguments.of(
            Flag.LINK, "file://h/x", "--link: must name a folder of this machine; write file:/DIR"),
        Arguments.of(
            Flag.LINK,
            "file:",
            "--link: must be a path, not ``; write the name of a file or folder"),
        Arguments.of(
            Flag.PEERS,
            "a,B",
            "--peers: must be 1 to 32 characters of a-z, 0-9 and - (not first), not `B`; "
                + "write for example `b`"),
        Arguments.of(
            Flag.BROKER,
            "1883",
            "--broker: must be HOST:PORT, not `1883`; write it like 127.0.0.1:8480"),
        Arguments.of(
            Flag.HTTP,
            "0.0.0.0:80",
            "--http: must be a loopback address in this version, not `0.0.0.0`; write 127.0.0.1"),
        Arguments.of(
            Flag.LOG_LEVEL,
            "loud",
            "--log-level: must be one of trace, debug, info, warn, error, not `loud`; "
                + "write one of these words"),
        Arguments.of(
            Flag.CONFIG,
            "none.yaml",
            "--config: there is no file `none.yaml`; correct the path, "
                + "or make one with: echofield config init"),
        Arguments.of(Flag.CONFIG, ".", "--config: `.` is not a regular file"));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("badFlags")
  void aBadOptionIsReported(Flag flag, String value, String line) {
    assertThat(machine.faults(AgentFlags.none().with(flag, value))).containsExactly(line);
  }

  @Test
  void faultsOfOptionsComeBeforeThoseOfTheFile() {
    machine.file("log_level: x\nhelth: 1");
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "A").with(Flag.SWARM, "B");
    assertThat(machine.faults(flags))
        .extracting(line -> line.substring(0, line.indexOf(' ')))
        .containsExactly(
            "--node-id:", "--swarm:", "echo_config.yaml:1:12:", "echo_config.yaml:2:1:");
  }

  @Test
  void aFaultOfTheEnvironmentNamesItsVariable() {
    machine.environment.put("ECHOFIELD_CONFIG", "gone.yaml");
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly(
            "$ECHOFIELD_CONFIG: there is no file `gone.yaml`; correct the path, "
                + "or make one with: echofield config init");
  }

  @Test
  void aFaultInAGeneratedFileNamesItsSource() {
    SettingsFixture.write(machine.work.resolve("generated.yaml"), "helth: 1");
    machine.environment.put("ECHOFIELD_CONFIG", "generated.yaml");
    machine.environment.put("ECHOFIELD_CONFIG_LABEL", "$ECHOFIELD_SETTINGS");
    assertThat(machine.faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .startsWith("$ECHOFIELD_SETTINGS:1:1: ");
    assertThat(machine.faults(AgentFlags.none().with(Flag.CONFIG, "generated.yaml")))
        .singleElement()
        .asString()
        .startsWith("generated.yaml:1:1: ");
  }

  @Test
  void aPathWithAVariableIsRefusedInEverySetting() {
    machine.environment.put("ECHOFIELD_DATA", "$HOME/data");
    machine.file(
        """
        sync_path: $HOME/swarm
        links:
          - {files: $HOME/a}
          - {mqtt: "mqtt://u@h", password_file: $HOME/b}
          - {mqtt: "mqtts://h", ca_file: $HOME/c}
        remediation:
          actions:
            d: {handler: clean-directory, path: /srv/$USER, older_than: 1d}
        """);
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.LINK, "file:$HOME/e")
            .with(Flag.LINK, "mqtt://u@h?password_file=$HOME/f")
            .with(Flag.SYNC_PATH, "$HOME/g");
    assertThat(machine.faults(flags))
        .hasSize(9)
        .allMatch(line -> line.contains("must be a path without variables, not `"));
  }

  @Test
  void aTypographicQuoteIsNamedOnce() {
    machine.file("data_dir: “/srv/x”\nlabels: {site: „north“}\n");
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly(
            "echo_config.yaml:1:11: `“/srv/x”` begins with a typographic quote, "
                + "which YAML does not treat as a quote; write a straight one",
            "echo_config.yaml:2:16: `„north“` begins with a typographic quote, "
                + "which YAML does not treat as a quote; write a straight one");
  }

  @Test
  void aHugeFileIsRefusedUnread() {
    machine.file("#".repeat(65_537));
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly("echo_config.yaml: more than 65536 bytes; is this a configuration file?");
    assertThat(machine.file("#".repeat(65_536)).faults(AgentFlags.none())).isEmpty();
  }

  @Test
  void aFileInAnotherEncodingIsRefused() throws IOException {
    byte[] latin = "labels: {site: Köln}".getBytes(StandardCharsets.ISO_8859_1);
    Files.write(machine.work.resolve("echo_config.yaml"), latin);
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly("echo_config.yaml:1:17: not valid UTF-8; save it as UTF-8");
  }

  @Test
  void aFolderInPlaceOfTheFileIsRefused() {
    SettingsFixture.make(machine.work.resolve("echo_config.yaml"));
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly("echo_config.yaml: cannot be read (IOException); check its permissions");
  }

  @Test
  void storesInTwoFoldersAreRefused() {
    AgentFlags flags =
        AgentFlags.none().with(Flag.TASK_STORE, "/a/t.json").with(Flag.STATE_STORE, "/b/s.json");
    assertThat(machine.faults(flags))
        .containsExactly(
            "--state-store: the data folder would be /b, but --task-store sets it to /a; "
                + "use only --data-dir DIR");
  }

  @Test
  void aStoreOutsideOfTheDataFolderIsRefused() {
    machine.file("data_dir: /c\ntask_store_path: /a/t.json");
    assertThat(machine.faults(AgentFlags.none()))
        .containsExactly(
            "echo_config.yaml:2:18: task_store_path: the data folder would be /a, "
                + "but echo_config.yaml:1:11 sets it to /c; use only --data-dir DIR");
  }

  @Test
  void aStoreOfAnEarlyVersionIsRefusedWithTheNextStep() {
    Path store = SettingsFixture.make(machine.work.resolve("old data")).resolve("tasks.json");
    SettingsFixture.write(store, "[]");
    assertThat(machine.faults(AgentFlags.none().with(Flag.TASK_STORE, "old data/tasks.json")))
        .containsExactly(
            "--task-store: "
                + store
                + " is from an early version and cannot be read; move it away: mv '"
                + store
                + "' '"
                + store
                + "'.old");
  }
}
