package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.ConfigTemplate;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damaged configuration files, links and kept settings: the loader reports the faults and never
 * throws.
 */
@Campaign
class SettingsFuzzTest {
  /** A case takes about a millisecond. */
  private static final int PART = 2;

  private static final String PIN = "pin=aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA";

  /** The long forms, which the sample file lacks. */
  private static final String LONG_FORMS =
      """
      node_id: rover-7
      labels: {site: north, gpu: "yes"}
      health:
        checks:
          disk: {degraded: 10%, critical: 3, usb: {path: /mnt/usb, mount: true}}
          service:
            web: {name: nginx, url: "http://127.0.0.1/", after: db, start: 1m}
            db: "tcp://127.0.0.1:5432"
            rtl433: {log: /data/rtl433.log, within: 10m}
          reach:
            site: {any: ["https://example.org"], after: wan, interval: 5m, pause: "02:00-03:30"}
            wan: [1.1.1.1, name example.org]
          plugin:
            clock: {command: "/usr/lib/check_ntp_time -H '192.0.2.1'", interval: 10m, timeout: 9s}
      accept: {from_members: repairs}
      remediation:
        mode: auto
        actions:
          reset-modem:
            handler: command
            command: /usr/local/sbin/reset-modem {port}
            port: {one_of: [ttyUSB0, ttyUSB2], default: ttyUSB2, help: where the modem is}
            disruptive: false
          clean: {handler: clean-directory, path: /srv/spool, older_than: {min: 1d, default: 7d}}
        rules:
          - {when: web_mb > 400 for 10 of 20 cycles and wan up, do: [{restart: web}, reboot]}
          - {when: wan down for 10m, do: {command: /usr/local/sbin/reset-modem ttyUSB2}}
          - {when: usb_free_pct < 10, do: {clean-directory: /mnt/usb, older_than: 3d, until: 20}}
        limits: {reboot: 1 per day, restart: 3 in 10m}
        hold: [/run/update.lock]
      """;

  private static final List<String> LINKS =
      List.of(
          "mqtt://rover-07@192.0.2.7:1883?password_file=/etc/mast.password&client_id=rover-07",
          "mqtt://127.0.0.1?name=mesh&profile=radio&frame_bytes=200&rate=1200bps&airtime=15",
          "mqtt://hub-1,hub-2:1884?topic_prefix=fleet/alpha",
          "mqtts://hub-3?metered=50MB a month",
          "mqtt://[fe80::1%eth0]?swarm=true",
          "mqtts://192.0.2.8?" + PIN,
          "wss://me@broker.example.org/mqtt",
          "https://192.0.2.9:8480/hub?name=van&" + PIN,
          "https://base" + "/a".repeat(5_000),
          "file:/srv/swarm_sync");

  @Test
  @Needs.Time
  @Gate
  void aDamagedConfigurationIsReadOrItsFaultsAreReported(@TempDir Path folder) {
    SettingsFixture machine = new SettingsFixture(folder);
    List<String> files = List.of(sample(), LONG_FORMS);
    assertThat(files).allSatisfy(text -> machine.file(text).loaded(AgentFlags.none()));
    Target target =
        Target.ofText(
            "a configuration",
            files,
            NoRefusal.class,
            text -> machine.file(text).load(AgentFlags.none()));
    Fuzzer.test(target, Fuzzer.cases() / PART);
  }

  /** The sample file with its examples switched on, without the comments. */
  private static String sample() {
    return ConfigTemplate.text().replaceAll("(?m)^#(?=\\S|  )", "").replaceAll("(?m)^ *#.*\\n", "");
  }

  @Test
  void aDamagedLinkIsReadOrItsFaultIsReported(@TempDir Path folder) {
    SettingsFixture machine = new SettingsFixture(folder);
    assertThat(LINKS).allSatisfy(text -> machine.loaded(link(text)));
    Target target =
        Target.ofText("a link", LINKS, NoRefusal.class, text -> machine.load(link(text)));
    Fuzzer.test(target, Fuzzer.cases() / PART);
  }

  private static AgentFlags link(String text) {
    return AgentFlags.none().with(AgentFlags.Flag.LINK, text);
  }

  @Test
  @Needs.Time
  @Gate
  void damagedKeptSettingsAreReadOrRefused(@TempDir Path folder) throws Exception {
    Settings configured = new SettingsFixture(folder).settings(AgentFlags.none());
    NodeFolders folders = new NodeFolders(folder);
    StoredSettings.NONE
        .withName(new NodeId("van-2"))
        .withTopics("farm", "north")
        .withBroker(BrokerSetting.everywhere(8_883))
        .withLinks(LINKS)
        .withInbox(Path.of("/media/it's here"))
        .write(folders);
    Target target =
        new Target(
            "kept settings",
            List.of(Files.readAllBytes(folders.storedSettings())),
            AgentException.class,
            input -> {
              Files.write(folders.storedSettings(), input);
              StoredSettings kept = StoredSettings.read(folders);
              kept.inboxes(kept.applyTo(configured));
            });
    Fuzzer.test(target, Fuzzer.cases() / PART);
  }
}
