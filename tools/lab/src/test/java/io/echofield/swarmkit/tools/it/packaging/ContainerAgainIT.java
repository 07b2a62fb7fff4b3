package io.echofield.swarmkit.tools.it.packaging;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A container that is created again on its volume: the image's entry script, without an engine. */
@Needs.Time
class ContainerAgainIT extends InLab {
  private static final String JOIN = "ECHOFIELD_JOIN=";
  private static final String SETTINGS = "ECHOFIELD_SETTINGS=";

  private Path volume;
  private Path data;
  private Lab.Node box;
  private Lab.Node base;
  private int port;

  @BeforeEach
  void makeVolume() throws Exception {
    volume = Files.createDirectory(folder.resolve("volume"));
    data = volume.resolve("node");
  }

  @Test
  void changedOptionsApplyWithoutTheBaseOrAnUnusedCode() throws Exception {
    String link = startBase();
    Path closed = Files.createDirectory(folder.resolve("closed"));
    String file = Files.writeString(closed.resolve("file"), "private").toString();
    String open = "files=" + folder.resolve("open");
    String line = onBase("swarm", "invite", "--accept", open + "," + closed, "--label", "at=a b");
    String code = line.split(" ", -1)[3];
    join(line + link);
    assertThat(inBox("config", "accept", "--label", "by=hand")).contains("at=a b");

    create(JOIN + link);
    assertThat(stored("accept.yaml")).contains(closed.toString(), "a b");

    create(JOIN + code + link + " --accept " + open);
    assertThat(stored("accept.yaml")).contains("/open", "hand").doesNotContain("/closed", "a b");
    Lab.Result refused = lab.run("file", "get", "box", file, "--wait", "-n", "base");
    assertThat(refused.exit()).as("%s", refused).isNotZero();

    create(JOIN + "--sync-path " + closed);
    assertThat(stored("fleet.yaml")).contains("file:" + closed).doesNotContain("mqtts");
    create(JOIN + "--link mqtts://localhost:" + port);
    awaitLink();

    base.stop();
    create(JOIN + code + " --accept scripts");
    assertThat(stored("fleet.yaml")).as("the last link").contains("localhost");
    for (String unusable : List.of("", code + " --accept", code + " --accept orders scripts")) {
      create(JOIN + unusable);
      assertThat(stored("accept.yaml")).contains("scripts: true", "orders: false");
      assertThat(log().contains("is not applied")).isEqualTo(!unusable.isEmpty());
    }
    create(JOIN + code + " --link wrong");
    assertThat(stored("accept.yaml")).contains("scripts: false");

    for (String secret : List.of("first", "second")) {
      Path password = Files.writeString(folder.resolve(secret), secret);
      create(JOIN + "--link mqtt://me@127.0.0.1:" + port + "?password_file=" + password);
      assertThat(stored("fleet.yaml")).containsOnlyOnce("mqtt").contains(password.toString());
      Files.delete(password);
    }
  }

  @Test
  void onlyARemovedMemberUsesANewCode() throws Exception {
    String link = startBase();
    Path secret = Files.writeString(folder.resolve("secret"), onBase("swarm", "invite"));
    join(secret + link + " --accept scripts --label site=north");
    // As a volume of 0.1.0, which has no record of the line.
    Files.move(volume.resolve("join-options"), folder.resolve("unused"));
    Files.delete(volume.resolve("data-path"));

    create(JOIN + onBase("swarm", "invite", "other") + link + " --leave");
    awaitLog("a member ignores a new code");
    awaitLink();
    assertThat(data.resolve("accept.yaml")).doesNotExist();
    assertThat(status().text("node")).isEqualTo("box");

    box.stop();
    onBase("swarm", "remove", "box", "--yes");
    Files.writeString(secret, onBase("swarm", "invite", "box"));
    join(secret + link);
    awaitLink();
  }

  @Test
  void aFounderKeepsItsNameAndFolderAndEmptyVariablesChangeNothing() throws Exception {
    create(SETTINGS + "labels: {site: north}");
    inBox("swarm", "create", "Sea", "--no-broker", "--yes");

    box.stop();
    for (String wrong : List.of(SETTINGS + "lables: {}", "ECHOFIELD_CONFIG=/nonexistent")) {
      assertThat(lab.runProgram(command(wrong)).exit()).as(wrong).isEqualTo(78);
    }
    create(SETTINGS, JOIN, "ECHOFIELD_NODE=", "ECHOFIELD_CONFIG=", "ECHOFIELD_DATA=");
    assertThat(inBox("config", "show")).contains("north");

    create("ECHOFIELD_NODE=other", "ECHOFIELD_DATA=" + volume.resolve("other"));
    awaitLog("other is ignored: this node is box");
    assertThat(inBox("config", "show")).doesNotContain("north");

    Path mounted = folder.resolve("mounted.yaml");
    Files.writeString(mounted, "{node_id: other, data_dir: other, labels: {site: south}}");
    create("ECHOFIELD_CONFIG=" + mounted);
    create("ECHOFIELD_CONFIG=", "ECHOFIELD_NODE=Not a name");
    assertThat(status().text("node")).isEqualTo("box");
    assertThat(inBox("config", "show")).contains("south");
  }

  @Test
  void hupReloadsAndUserSignalsDoNothing() throws Exception {
    Path mounted = Files.writeString(folder.resolve("mounted.yaml"), "node_id: box");
    create("ECHOFIELD_CONFIG=" + mounted);
    Files.writeString(mounted, "{node_id: box, labels: {site: south}}");

    for (String signal : List.of("USR1", "USR2", "HUP")) {
      String kill = "kill -" + signal + " " + box.process().pid();
      assertThat(lab.runProgram(List.of("bash", "-c", kill)).exit()).isZero();
    }

    await(Lab.START_MAX).until(() -> inBox("config", "show").contains("south"));
    box.stop();
    assertThat(box.process().exitValue()).isZero();
  }

  /** Returns the option with a link to the base's broker. */
  private String startBase() throws Exception {
    base = lab.agent("base");
    port = FreePort.find();
    onBase("swarm", "create", "Sea", "--port", Integer.toString(port), "--yes");
    return " --link mqtts://127.0.0.1:" + port;
  }

  private void join(String line) throws Exception {
    Path joined = volume.resolve("joined");
    String before = Files.exists(joined) ? Files.readString(joined) : "";
    create(JOIN + line);
    awaitLog("is a member");
    await("the join is recorded", Lab.START_MAX)
        .until(() -> Files.exists(joined) && !Files.readString(joined).equals(before));
  }

  /** Replaces the container by one with these variables. */
  private void create(String... variables) throws Exception {
    if (box != null) {
      box.stop();
    }
    Path log = Files.createTempFile(folder, "box", ".log");
    box = lab.answering("box", data, lab.start(command(variables), log, log), log);
    await("its folder is recorded", Lab.START_MAX)
        .until(() -> Files.exists(volume.resolve("data-path")));
  }

  private List<String> command(String... variables) {
    // Under nohup the script would inherit an ignored HUP, which it cannot trap.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=HUP"));
    command.addAll(List.of("HOME=" + volume, "ECHOFIELD_NODE=box"));
    command.add("PATH=" + lab.home().resolve("bin") + ":" + System.getenv("PATH"));
    command.add("ECHOFIELD_DATA=" + data);
    command.add("ECHOFIELD_CONFIG=" + volume.resolve("config.yaml"));
    command.addAll(List.of(variables));
    Path script = lab.home().resolve("../../cli/src/main/dist/container/echofield-container");
    command.addAll(List.of("bash", "-c", "exec bash \"$0\" 2>&1", script.toString()));
    return command;
  }

  private void awaitLink() {
    await("the link is up", Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(box.ask("link.list", Map.of()).docs("links"))
                .as(log())
                .filteredOn(link -> link.text("address").matches(".*(127.0.0.1|localhost).*"))
                .map(link -> link.text("state"))
                .containsExactly("up"));
  }

  private void awaitLog(String text) {
    await(text, Lab.START_MAX).untilAsserted(() -> assertThat(log()).contains(text));
  }

  private AnswerFields status() {
    return box.ask("status", Map.of());
  }

  private String log() throws Exception {
    return Files.readString(box.log());
  }

  private String stored(String file) throws Exception {
    return Files.readString(data.resolve(file));
  }

  private String onBase(String... words) throws Exception {
    return type(lab.data("base"), words);
  }

  private String inBox(String... words) throws Exception {
    return type(data, words);
  }

  private String type(Path node, String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--data-dir", node.toString()));
    Lab.Result result = lab.run(all.toArray(String[]::new));
    assertThat(result.exit()).as("%s", result).isZero();
    return result.out().strip();
  }
}
