package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.feature.encryption.EncryptionState;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.ProgressLine;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield swarm encrypt [--yes] [-o json]",
    description = {
      "Encrypts the swarm, so that only members can read its tasks and files.",
      "It asks all members whether they can read encrypted messages, and waits up to 30 s.",
      "If one has not answered, nothing changes: repeat the command when it is back or",
      "upgraded. Encryption cannot be undone."
    },
    footerHeading =
        "%nExit code 0 if the swarm is encrypted, 1 while members have not answered.%n%nExamples%n",
    footer = "  echofield swarm encrypt")
public final class SwarmEncryptCommand extends Subcommand {
  private static final String CALL = "swarm.encrypt";
  private static final long WAIT_SECONDS = 30;
  private static final long POLL_MILLIS = 500;

  @Override
  public Integer call() throws InterruptedException {
    try (AgentCalls agent = globals.agent(AgentRequirement.RESTART)) {
      ApiAnswer answer = agent.call(CALL, Map.of("check", true));
      if (!state(answer).encrypted()) {
        if (globals.isDryRun()) {
          return DryRun.print(globals, "encrypt the swarm once all members can read it");
        }
        Prompt.confirm(
            globals, List.of("Encryption cannot be switched off."), "Encrypt the swarm?");
        answer = poll(agent);
      }
      int exit = state(answer).encrypted() ? Exit.OK : Exit.FAILED;
      return print(
          new ApiAnswer(exit, answer.document()),
          (doc, colours, now) -> SwarmFormatter.encryption(doc.as(EncryptionState.class), colours));
    }
  }

  /** Polls until all reachable members have answered or the wait times out. */
  private ApiAnswer poll(AgentCalls agent) throws InterruptedException {
    long start = System.nanoTime();
    try (ProgressLine line = ProgressDisplay.line(globals)) {
      while (true) {
        ApiAnswer answer = agent.call(CALL, Map.of());
        List<String> awaited = SwarmFormatter.unansweredMembers(state(answer).waitingFor(), true);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
        if (awaited.isEmpty() || seconds >= WAIT_SECONDS) {
          return answer;
        }
        line.showElapsed("waiting for " + MessageCatalog.joinNames(awaited), seconds);
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
  }

  private static EncryptionState state(ApiAnswer answer) {
    return AnswerPrinter.check(answer).as(EncryptionState.class);
  }
}
