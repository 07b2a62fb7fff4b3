package io.echofield.swarmkit.tools.it.settings;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code config check} says of the rules of a file at this moment, with real agents. */
@Needs.Time
class ConfigCheckIT extends InLab {
  private static final String NOBODY = "65534";

  private Path write(String rules, String checks) throws IOException {
    String yaml =
        """
        node_id: van
        data_dir: %s
        health:
          interval: 1s
          checks: {%s}
        remediation:
          rules:
        %s\
        """
            .formatted(lab.data("van"), checks, rules.indent(4));
    return Files.writeString(folder.resolve("van.yaml"), yaml);
  }

  private Lab.Node start(Path file) throws IOException {
    Path log = folder.resolve("van.log");
    Process process = lab.startCommand(log, log, "agent", "run", "-c", file.toString());
    Lab.Node node = lab.answering("van", lab.data("van"), process, log);
    awaitHealth(node);
    return node;
  }

  private static void awaitHealth(Lab.Node node) {
    await("a health check", Lab.START_MAX)
        .until(() -> node.ask("health.show", Map.of()).has("time"));
  }

  /** Begins a command of a user without rights, whose home this is. */
  private List<String> asNobody(Path home) throws IOException, InterruptedException {
    Files.createDirectories(home);
    Files.setAttribute(home, "unix:uid", Integer.parseInt(NOBODY));
    List<String> command = new ArrayList<>();
    command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
    command.addAll(List.of("env", "HOME=" + home, "XDG_RUNTIME_DIR="));
    command.add("ECHOFIELD_CLASS_ARCHIVE=use");
    command.add("ECHOFIELD_JAVA_OPTS=-Duser.home=" + home + " " + Lab.JAVA_FLAGS);
    command.add(lab.launcherForOthers().toString());
    return command;
  }

  private String said(Lab.Result result) {
    assertThat(result.exit()).as(result.toString()).isZero();
    assertThat(result.out().lines()).allMatch(line -> line.length() <= 80 || !line.contains(" "));
    return result.out().replaceAll("\\s+", " ");
  }

  @Test
  void wouldStartPassesOnlyWhatTheAgentStartsWith() throws Exception {
    Path data = lab.data("van");
    String file = Files.writeString(folder.resolve("van.yaml"), "data_dir: " + data).toString();
    assertThat(said(lab.run("config", "check", "--would-start", "-c", file)))
        .contains("would start");
    assertThat(data).doesNotExist();

    Files.createDirectories(data.resolve("keys"));
    Files.createDirectories(data.resolve("store"));
    Lab.Result keyless = lab.run("config", "check", "--would-start", file);
    assertThat(keyless.exit()).as(keyless.toString()).isEqualTo(78);
    assertThat(keyless.err()).contains("lost its key");

    Files.writeString(Path.of(file), "notices: {to: 'http://127.0.0.1/$MY_HOOK'}\n");
    Lab.Result wrong = lab.run("config", "check", "--would-start", file);
    assertThat(wrong.exit()).as(wrong.toString()).isEqualTo(78);
    assertThat(wrong.err()).contains("van.yaml:1:15", "variable");
  }

  @Test
  void aSharedFileIsCheckedWithItsScripts() throws Exception {
    Path script = Files.writeString(folder.resolve("sync_data"), "PASSWORD=made-up");
    Path file = folder.resolve("fleet.yaml");
    Files.writeString(
        file,
        "scripts: [sync-data]\nschedules: [{do: other, every: 1h}, {do: sync-data, every: 1h}]");
    assertThat(said(lab.run("config", "check", file.toString())))
        .contains("like a secret", "other is not shared", "is valid, with 2 warnings");

    Files.writeString(script, "# as: root\nid");
    Lab.Result wrong = lab.run("config", "check", file.toString());
    assertThat(wrong.exit()).isEqualTo(Exit.CONFIG);
    assertThat(wrong.out()).contains("never runs as root");

    Files.writeString(file, "schedules: [{do: {restart: web}, at: '03:00'}]");
    assertThat(said(lab.run("config", "check", "--shared", file.toString())).strip())
        .endsWith("is valid");

    Files.writeString(file, "schedules: [{do: {restart: web}, cron: '52 6 1 * *'}]");
    assertThat(said(lab.run("config", "check", "--shared", file.toString())))
        .containsPattern("Next runs:( \\w{3} 20..-..-01 06:52[,.]){3}");
  }

  @Test
  void aClientCertificateThatTheNodeCannotLoadIsRefused() throws Exception {
    Files.writeString(folder.resolve("van.pem"), "no certificate");
    Path file =
        Files.writeString(
            folder.resolve("van.yaml"),
            "links: [{name: hq, mqtt: 'mqtts://127.0.0.1', client_cert: van.pem}]");

    Lab.Result result = lab.run("config", "check", file.toString());

    assertThat(result.exit()).as(result.toString()).isEqualTo(Exit.CONFIG);
    assertThat(result.out()).contains("van.yaml:1:9: the link hq cannot log in");
  }

  @Test
  void theLatestReadingsOfTheAgentShowWhichRulesAreTrue() throws Exception {
    Path file =
        write(
            """
            - {when: mem > 1%, do: {notify: it has memory}}
            - {when: disk_free_pct < 0.001, do: {notify: full}}
            - {when: ghost down, do: {notify: gone}}
            """,
            "service: {ghost: running}");
    String without = said(lab.run("config", "check", file.toString()));
    assertThat(without).contains("add --now").doesNotContain("rue now:");
    Lab.Node van = start(file);
    String with = said(lab.run("config", "check", file.toString()));
    assertThat(with)
        .contains("When mem_pct has been above 1 for 3 checks (3 s)", "True now: mem_pct is ")
        .contains("Not true now: disk_free_pct is ", " above the limit.")
        .contains("Not known now: the check ghost failed: cannot check: no service ghost here")
        .containsPattern("Based on the readings of van, \\d+ s ago\\.")
        .doesNotContain("previous version");
    AnswerFields json = lab.run("config", "check", file.toString(), "-o", "json").json();
    assertThat(json.text("readings_of")).isEqualTo("van");
    assertThat(json.docs("rules"))
        .extracting(rule -> rule.text("holds"))
        .containsExactly("true", "false", "");
    assertThat(json.docs("rules").get(0).text("condition")).isEqualTo("mem_pct > 1 for 3 cycles");
    assertThat(json.docs("rules").get(0).text("now")).startsWith("mem_pct is ");
    van.stop();
    assertThat(said(lab.run("config", "check", file.toString()))).contains("add --now");
  }

  @Test
  void withoutAFileTheAgentOnTheSameDataIsAsked() throws Exception {
    awaitHealth(lab.agent("a"));
    String data = lab.data("a").toString();
    assertThat(said(lab.run("config", "check", "--data-dir", data)))
        .contains("When disk_free_pct has been below 10", "Based on the readings of a, ")
        .doesNotContain("restart it");
    assertThat(said(lab.run("config", "check", "-n", "b"))).contains("add --now");
  }

  @Test
  void anEditedFileIsDistinguishedFromTheOneInUse() throws Exception {
    Path log = Files.writeString(folder.resolve("rain.log"), "dry\n");
    String rule = "- {when: rain down, do: {notify: no rain}}\n";
    String old = "plugin: {rain: /bin/true}";
    start(write(rule, old));
    Path file = write(rule, "plugin: {rain: /bin/false, sun: /bin/true}");
    String edited = said(lab.run("config", "check", file.toString()));
    assertThat(edited)
        .contains("Not known now: the check rain is new or changed; --now runs it.")
        .contains("restart it to apply changes");
    String now = said(lab.run("config", "check", file.toString(), "--now"));
    assertThat(now).contains("Not true now: rain is up.").doesNotContain("Based on the readings");
    assertThat(said(lab.run("config", "check", write(rule, old).toString())))
        .contains("Not true now: rain is up.")
        .doesNotContain("restart it");
    Path copy = Files.copy(file, folder.resolve("copy.yaml"));
    assertThat(said(lab.run("config", "check", copy.toString())))
        .as("a file that no agent uses")
        .contains("add --now");
    assertThat(log).hasContent("dry\n");
  }

  @Test
  void cleaningIsRehearsedAndTheWorstComesLast() throws Exception {
    Path video = Files.createDirectory(folder.resolve("video"));
    Files.write(video.resolve("a.mp4"), new byte[2_000]);
    Thread.sleep(1_100);
    Path file =
        write(
            """
            - {when: battery_pct > 5, do: poweroff}
            - {when: disk_free_pct < 5, do: {clean-directory: %s, older_than: 1s}}
            - {when: wbe down, do: {notify: web}}
            """
                .formatted(video),
            "plugin: {web: /bin/true}");
    Lab.Result result = lab.run("config", "check", file.toString());
    String said = said(result);
    assertThat(said).contains("It would delete 1 file, 2.0 kB, in " + video);
    assertThat(said.indexOf("no check reports `wbe_up`"))
        .isPositive()
        .isLessThan(said.indexOf("this rule would power off while all is well"));
    assertThat(said).endsWith(file + " is valid, with 2 warnings ");
    assertThat(video.resolve("a.mp4")).exists();
  }

  @Test
  @Needs.Root
  void rootGetsTheReadingsOfAnotherUsersAgent() throws Exception {
    Path data = Files.createDirectories(lab.data("van"));
    Path file = write("- {when: mem > 1%, do: {notify: it has memory}}", "");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setAttribute(data, "unix:uid", Integer.parseInt(NOBODY));
    Path log = folder.resolve("van.log");
    List<String> command = asNobody(lab.data("home"));
    command.addAll(List.of("agent", "run", "-c", file.toString()));
    Lab.Node van = lab.answering("van", data, lab.start(command, log, log), log);
    awaitHealth(van);
    assertThat(said(lab.run("config", "check", file.toString())))
        .contains("True now: mem_pct is ", "Based on the readings of van");
  }

  @Test
  @Needs.Root
  void anotherUserSeesNeitherReadingsNorFilesOfOthers() throws Exception {
    Path video = Files.createDirectory(folder.resolve("video"));
    Files.writeString(video.resolve("a.mp4"), "x");
    Files.setPosixFilePermissions(video, PosixFilePermissions.fromString("rwx------"));
    Path file =
        write(
            """
            - {when: disk_free_pct < 100, do: {clean-directory: %1$s, older_than: 1d}}
            - {when: disk_free_pct < 100, do: {clean-directory: %1$s/old, older_than: 1d}}
            """
                .formatted(video),
            "");
    start(file);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<String> command = asNobody(folder.resolve("stranger"));
    command.addAll(List.of("config", "check", file.toString()));
    String said = said(lab.runProgram(command));
    assertThat(said)
        .contains("Cannot determine what it would delete: nobody may not read " + video + ".")
        .contains("will fail: nobody may not read " + video + "/old; write as: root")
        .contains("add --now")
        .doesNotContain("rue now:");
  }
}
