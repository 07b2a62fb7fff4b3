package io.echofield.swarmkit.app.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the next agent learns from root's process. {@code DebianPackagesIT} has one that still runs.
 */
class RootResultsTest {
  private static final TaskId TASK = new TaskId(Bytes.copyOf(new byte[TaskId.BYTES]));

  @TempDir Path root;

  @Test
  void theLatestOrderAndTheLatestOtherActionKeepTheirResults() throws Exception {
    RootResults results = new RootResults(root);
    assertThat(results.latestJobs()).isEmpty();
    end(1, true, RootAnswer.Outcome.DONE, "earlier");
    Job.RunAction earlier = results.latestJobs().get(0);
    end(2, true, RootAnswer.Outcome.DONE, "upgraded\nKüste");
    end(3, false, RootAnswer.Outcome.FAILED, "exit code 3\nno disk");

    assertThat(results.latestJobs())
        .extracting(job -> job.term() + " " + job.order() + " " + job.resumed())
        .containsExactly("2 true true", "3 false true");
    assertThat(results.await(results.latestJobs().get(0))).isEqualTo("upgraded\nKüste");
    assertThatThrownBy(() -> results.await(results.latestJobs().get(1)))
        .hasMessage("exit code 3\nno disk");
    assertThatThrownBy(() -> results.await(earlier)).hasMessageEndingWith("outcome unknown");
  }

  @Test
  void aResultThatIsCutOffIsUnknown() throws Exception {
    try (RootResults.Pending pending = begin(1, true)) {
      ByteBuffer half = StandardCharsets.UTF_8.encode("done upgr");
      assertThat(pending.file().write(half)).isPositive();
    }
    RootResults results = new RootResults(root);
    assertThatThrownBy(() -> results.await(results.latestJobs().get(0)))
        .hasMessageEndingWith("outcome unknown");
  }

  @Test
  void aResultIsKeptInMemoryIfTheDiskTakesNone() throws Exception {
    Files.createFile(root.resolve("var"));
    end(1, true, RootAnswer.Outcome.DONE, "cleaned");
    RootResults results = new RootResults(root);
    assertThat(results.await(results.latestJobs().get(0))).isEqualTo("cleaned");
  }

  @Test
  void theGuardOfAnUpgradeDecidesHoweverRootsProcessHasEnded() throws Exception {
    RootResults results = new RootResults(root);
    guard("attempt", new Attempt(TASK, 0, 1).text());
    guard("result", "failed went back to 1: 2 ended 3 times\n[...] last line");
    guard("output", "all lines");
    begin(1, true).close(); // as after a power cut
    Job.RunAction job = results.latestJobs().get(0);
    assertThatThrownBy(() -> results.await(job))
        .hasMessage("went back to 1: 2 ended 3 times\n[...] last line");
    assertThat(results.output(job)).contains("all lines");

    guard("result", "done EchoField 2 is installed and runs");
    end(1, true, RootAnswer.Outcome.FAILED, "the script was stopped");
    assertThat(results.await(job)).isEqualTo("EchoField 2 is installed and runs");
  }

  @Test
  void theResultOfAnEarlierUpgradeIsNotThatOfItsRetry() throws Exception {
    RootResults results = new RootResults(root);
    guard("attempt", new Attempt(TASK, 0, 1).text());
    guard("result", "done EchoField 2 is installed and runs");
    guard("output", "all lines");
    begin(2, true).close();
    Job.RunAction retry = results.latestJobs().get(0);
    assertThatThrownBy(() -> results.await(retry)).hasMessageEndingWith("outcome unknown");
    assertThat(results.output(retry)).isEmpty();
  }

  private void guard(String file, String text) throws IOException {
    Path folder = Files.createDirectories(root.resolve("var/lib/echofield-upgrade"));
    Files.writeString(folder.resolve(file), text + "\n");
  }

  private void end(int term, boolean order, RootAnswer.Outcome end, String text)
      throws IOException {
    try (RootResults.Pending pending = begin(term, order)) {
      pending.complete(new RootAnswer(end, text));
    }
  }

  private RootResults.Pending begin(int term, boolean order) throws IOException {
    Optional<Attempt> attempt = Optional.of(new Attempt(TASK, 0, term));
    RootRequest request =
        new RootRequest(new ActionName("upgrade"), order, false, new TreeMap<>(), attempt);
    return new RootResults(root).begin(request, ThisUser.principal());
  }
}
