package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.membership.answers.InvitationsWithdrawn;
import io.echofield.swarmkit.app.membership.answers.Invited;
import io.echofield.swarmkit.app.membership.answers.RosterCopy;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Answers;
import io.echofield.swarmkit.tools.cli.ConsentOptions;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.NewFile;
import io.echofield.swarmkit.tools.cli.SecretText;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that create and withdraw invitations to the swarm. */
public final class InviteCommands {
  private InviteCommands() {}

  @Command(
      customSynopsis = {
        "echofield swarm invite [NODE] [--uses N] [--file FILE] [-o json]",
        "                       [--accept WHAT] [--label KEY=VALUE]",
        "echofield swarm invite NODE --file FILE --offline"
      },
      description = {
        "Prints one line to paste on a machine that should join the swarm.",
        "The line is valid for 24 hours and one machine. Keep it secret until then: anyone who",
        "has it can join. The command prints the validity to standard error, so $$(...) gets the",
        "line alone. With --offline, the file contains the membership itself, for a machine",
        "without any link: whoever has the file can act as NODE. --accept and --label only add",
        "these options to the line: the owner of the machine decides by pasting it."
      },
      footer = {
        "  echofield swarm invite van-2              the machine joins as van-2",
        "  echofield swarm invite --uses 10          ten machines with their own names",
        "  echofield swarm invite --accept orders,scripts --accept repairs=nginx,gpsd",
        "  ssh van-2 \"$$(echofield swarm invite van-2)\"",
        "  echofield swarm invite van-2 --file usb/van-2.code",
        "  echofield swarm invite van-2 --file usb/van-2.key --offline"
      })
  public static final class Invite extends Subcommand {

    @Parameters(
        paramLabel = "NODE",
        arity = "0..1",
        description = "the machine's new node name (default: its current name)")
    private String node;

    @Option(
        names = "--uses",
        paramLabel = "N",
        description = "how many machines may use the line, 1 to 100 (default: 1)")
    private Integer uses;

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description = "write the code to a new file that only its owner can read")
    private Path file;

    @Option(
        names = "--offline",
        description = "make NODE a member now, so that join FILE needs no network")
    private boolean offline;

    @Mixin private ConsentOptions consent = new ConsentOptions();

    @Override
    public Integer call() {
      consent.check();
      if (globals.isDryRun()) {
        return DryRun.print(globals, "invite " + (node == null ? "a machine" : node));
      }
      if (offline) {
        if (node == null || file == null || uses != null) {
          throw new Failure(
              Exit.USAGE,
              "--offline requires NODE and --file, and cannot be used with --uses",
              "echofield swarm invite van-2 --file van-2.key --offline");
        }
        return writeMembership(globals, node, file, consent);
      }
      return printInvitation(
          globals, request("swarm.invite").with("node", node).with("uses", uses), file, consent);
    }
  }

  @Command(
      customSynopsis = "echofield swarm withdraw NODE|ID|CODE|--all [-o json]",
      description = {
        "Withdraws an invitation, so that no further machine can join with it.",
        "Machines that have joined with it stay members. \"swarm members\" lists the open",
        "invitations with their IDs."
      },
      footer = {"  echofield swarm withdraw van-2", "  echofield swarm withdraw --all"})
  public static final class Withdraw extends Subcommand {
    @Parameters(
        paramLabel = "NODE|ID|CODE",
        arity = "0..1",
        description = "the invited node, or the invitation's ID or code")
    private String invitation;

    @Option(
        names = "--all",
        description =
            "withdraw all open invitations, and stop admitting any machine after swarm recover")
    private boolean all;

    @Override
    public Integer call() {
      if ((invitation == null) != all) {
        throw new Failure(
            Exit.USAGE,
            "specify either one invitation or --all",
            "echofield swarm members lists them; then echofield swarm withdraw ID, or --all");
      }
      return request("swarm.withdraw")
          .with("which", all ? null : SecretText.extractCode(invitation))
          .withDryRunText(
              all ? "withdraw all open invitations" : "withdraw the invitation " + invitation)
          .require(AgentRequirement.RESTART)
          .print(
              "invitations",
              (doc, colours, now) ->
                  SwarmFormatter.formatWithdrawn(doc.as(InvitationsWithdrawn.class)));
    }
  }

  @Command(
      customSynopsis = {
        "echofield swarm replace OLD NEW [--file FILE] [-o json]",
        "                        [--accept WHAT] [--label KEY=VALUE]"
      },
      description = {
        "Removes a machine and prints the join command for its replacement.",
        "Open tasks for the old machine go to the new one. The line is valid once, within 24",
        "hours; keep it secret until then."
      },
      footer = {
        "  echofield swarm replace van-1 van-3",
        "  echofield swarm replace van-1 van-1    the same name on a new disk"
      })
  public static final class Replace extends Subcommand {

    @Parameters(
        index = "0",
        paramLabel = "OLD",
        description = "the machine to remove, by its name or key")
    private String oldNode;

    @Parameters(index = "1", paramLabel = "NEW", description = "the name of the new machine")
    private String newNode;

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description = "write the code to a new file that only its owner can read")
    private Path file;

    @Mixin private ConsentOptions consent = new ConsentOptions();

    @Override
    public Integer call() {
      consent.check();
      if (globals.isDryRun()) {
        return DryRun.print(globals, "remove " + oldNode + " and invite " + newNode);
      }
      RemovalPrompt.confirm(globals, this::request, oldNode);

      return printInvitation(
          globals,
          request("swarm.replace").with("old", oldNode).with("new", newNode),
          file,
          consent);
    }
  }

  /** Writes a membership file, with which a machine joins without any connection. */
  private static int writeMembership(
      Globals globals, String node, Path file, ConsentOptions consent) {
    try (AgentCalls agent = globals.agent(AgentRequirement.RESTART);
        NewFile target = NewFile.createReserved(file, SecretText.MEMBERSHIP_BYTES_MAX)) {
      ApiAnswer answer = agent.call("swarm.invite", Map.of("node", node, "offline", true));
      Invited.Offline invited = AnswerPrinter.check(answer).as(Invited.Offline.class);
      try {
        target.write(invited.membership());
      } catch (Failure e) {
        String undo = "then undo it: echofield swarm remove " + node;
        throw new Failure(e.exit(), e.message(), e.next() + "; " + undo, e);
      }
      ApiAnswer shown =
          withConsentOptions(
              consent,
              replaceSecretWithFile(RosterPages.write(agent, answer, target), "membership", file));
      return AnswerPrinter.print(
          globals,
          shown,
          "",
          (doc, colours, now) ->
              SwarmFormatter.formatMembershipFile(
                  invited, doc.as(RosterCopy.class), file, doc.as(Invited.class).command()));
    }
  }

  /**
   * Requests an invitation and prints it. If {@code file} is not null, writes the code there
   * instead.
   */
  private static int printInvitation(
      Globals globals, AgentRequest request, Path file, ConsentOptions consent) {
    try (AgentCalls agent = globals.agent(AgentRequirement.RESTART)) {
      if (file == null) {
        ApiAnswer answer =
            withConsentOptions(consent, request.withProgress("inviting").send(agent));
        int exit =
            AnswerPrinter.print(
                globals,
                answer,
                "",
                (doc, colours, now) -> List.of(doc.as(Invited.class).command()));
        HintPrinter.print(
            globals,
            SwarmFormatter.formatInvitation(
                AnswerFields.of(answer).as(Invited.class), Instant.now()));
        return exit;
      }
      try (NewFile target = NewFile.createReserved(file, SecretText.BYTES_MAX)) {
        ApiAnswer answer = request.withProgress("inviting").send(agent);
        target.write(AnswerPrinter.check(answer).as(Invited.class).code() + "\n");
        ApiAnswer shown = withConsentOptions(consent, replaceSecretWithFile(answer, "code", file));
        return AnswerPrinter.print(
            globals,
            shown,
            "",
            (doc, colours, now) ->
                SwarmFormatter.formatInvitationFile(doc.as(Invited.class), file, now));
      }
    }
  }

  private static ApiAnswer withConsentOptions(ConsentOptions consent, ApiAnswer answer) {
    Map<String, Object> document = new LinkedHashMap<>(answer.document());
    document.computeIfPresent("command", (field, command) -> consent.addTo(command.toString()));
    return new ApiAnswer(answer.exit(), document);
  }

  /** Replaces a secret by the name of its file, so that it does not appear on a screen too. */
  private static ApiAnswer replaceSecretWithFile(ApiAnswer answer, String secretField, Path file) {
    String command = "echofield join " + ShellWord.of(file.getFileName());
    return Answers.replaceSecretWithFile(
        Answers.with(answer, "command", command), secretField, file);
  }
}
