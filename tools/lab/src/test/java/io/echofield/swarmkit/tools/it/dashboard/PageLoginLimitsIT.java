package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a login cannot do, and what it does not outlast. */
@Needs.Time
class PageLoginLimitsIT extends PageLoginRequests {
  @Test
  void aLoginCanDoOnlyWhatItsButtonsDo() throws Exception {
    String token = field(logIn(code("phone")), "token");
    for (String task :
        List.of(
            "'action':'swarm-keep','unchecked':true,'params':{'tasks':'100','number':'1'}",
            "'action':'swarm-settings','params':{'number':'2'}",
            "'action':'Swarm_Settings'",
            "'action':'file-get','on':'van-1','params':{'path':'/data/rover.csv'}",
            "'action':'update-maps','on':'van-1','unchecked':true",
            "'action':'run-command','on':'van-1','params':{'command':'id'}",
            "'action':'update-maps','any':true")) {
      String body = "{" + task.replace('\'', '"') + "}";
      assertThat(send(post("task.add", token, body)).statusCode()).as(task).isEqualTo(403);
    }
    String log = "{'action':'fetch-logs','on':'van-1','params':{'log':'gpsd'},'unchecked':true}";
    assertThat(field(send(post("task.add", token, log.replace('\'', '"'))), "id")).isNotEmpty();
  }

  @Test
  void aRestoreRevivesNoEndedLogin(@TempDir Path aside) throws Exception {
    String token = field(logIn(code("phone")), "token");
    Path data = fleet.file(OrderedFleet.BASE, "data");
    Path backup = aside.resolve("backup");
    fleet.stop(OrderedFleet.BASE);
    assertThat(new ProcessBuilder("cp", "-a", data.toString(), backup.toString()).start().waitFor())
        .isZero();
    fleet.start(OrderedFleet.BASE);
    assertThat(fleet.type("open --logout phone").exit()).isZero();
    fleet.stop(OrderedFleet.BASE);
    Files.move(data, aside.resolve("broken"));
    Files.move(backup, data);
    fleet.start(OrderedFleet.BASE);
    assertThat(send(post("task.add", token, ORDER)).statusCode()).isEqualTo(401);
    String fresh = field(logIn(code("tablet")), "token");
    assertThat(send(post("task.add", fresh, ORDER)).statusCode()).isEqualTo(200);
  }
}
