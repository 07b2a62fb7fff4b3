package io.echofield.swarmkit.tools.it.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A base on whose port mosquitto listens. */
@Needs.Mosquitto
class TakenPortIT extends InLab {
  @Test
  void theFirstProblemNamesTheProgramOnTheBrokersPort() throws Exception {
    LabMosquitto other = new LabMosquitto(lab, "other");
    Lab.Node base = lab.agent("base");
    String port = Integer.toString(other.port());
    Lab.Result created = lab.run("swarm", "create", "yard", "--port", port);
    assertThat(created.exit()).as("%s", created).isZero();
    assertThat(created.out()).contains("port " + port + " on 0.0.0.0 is in use");

    List<AnswerFields> problems =
        new AnswerFields(base.calls().call("status", Map.of()).document()).docs("problems");
    AnswerFields first = base.ask("overview", Map.of()).docs("problems").get(0);
    assertThat(first.text("code"))
        .isEqualTo("broker-port-taken")
        .isEqualTo(problems.get(0).text("code"));
    assertThat(first.doc("fields").fields())
        .containsEntry("program", "mosquitto")
        .containsEntry("port", other.port());
    assertThat(first.text("command")).startsWith("ps -fp ");

    Lab.Result doctor = lab.run("doctor", "-n", "base");
    assertThat(doctor.exit()).isEqualTo(1);
    assertThat(doctor.out())
        .contains(first.text("what"))
        .containsPattern("1 problem must be fixed");
    base.stop();
  }
}
