package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Shows and sets the fallback addresses that members use when their own links reach no operator.
 */
@Command(
    customSynopsis = "echofield link share [URL...] [--replace] [--stop] [-o json]",
    description = {
      "Gives all members fallback addresses, for a standby or a relocated base.",
      "A member tries them when its own links reach no operator. Each command replaces",
      "the whole list, but a member keeps an address that works until a new one does.",
      "Without a URL it shows the list, and who has it. Share before you move the base."
    },
    footer = {
      "  echofield link share mqtts://base.example.org --replace",
      "  echofield link share 'mqtts://standby.example.org?pin=KEY'",
      "  echofield link share"
    })
public final class LinkShareCommand extends Subcommand {
  @Parameters(
      paramLabel = "URL",
      description = "up to 4, mqtts:// or https://; without ?pin=KEY it must lead to the base")
  private List<String> urls = new ArrayList<>();

  @Option(
      names = "--replace",
      description =
          "a member stores the address in place of its link to the base, once it has reached an operator there")
  private boolean replace;

  @Option(names = "--stop", description = "drop all shared addresses, even those in use")
  private boolean stop;

  @Override
  public Integer call() {
    if (stop ? replace || !urls.isEmpty() : replace && urls.isEmpty()) {
      throw new Failure(
          Exit.USAGE,
          stop ? "--stop cannot be used with a URL or --replace" : "--replace needs a URL",
          "see echofield link share --help");
    }
    if (urls.isEmpty() && !stop) {
      return request("link.shared").print((doc, colours, now) -> lines(doc));
    }
    AgentRequest request =
        request("link.share")
            .with("urls", urls)
            .with("replace", replace)
            .require(AgentRequirement.MANY_MACHINES)
            .withDryRunText(stop ? "stop sharing addresses" : "share addresses with all members");
    return request.print((doc, colours, now) -> lines(doc));
  }

  private static List<String> lines(AnswerFields doc) {
    List<String> lines = new ArrayList<>();
    addUrlList(lines, doc, "urls", "Fallback addresses for disconnected members:");
    if (doc.texts("urls").isEmpty()) {
      lines.add("No address is shared.");
      addUrlList(
          lines,
          doc,
          "dropped",
          "Members drop these addresses now. Those with no other link must be reinvited:");
      if (!doc.texts("dropped").isEmpty()) {
        lines.add("They also drop any address that they have kept from an earlier list.");
      }
      return lines;
    }
    if (doc.flag("replace")) {
      lines.add("Once it works, it replaces their link to the base.");
    }
    addUrlList(lines, doc, "of_removed", "Not used, because the machine there was removed:");
    addUrlList(lines, doc, "dropped", "No longer shared:");
    List<String> listed = doc.texts("urls").stream().map(LinkShareCommand::withoutPin).toList();
    doc.texts("dropped").stream()
        .map(LinkShareCommand::withoutPin)
        .filter(listed::contains)
        .forEach(url ->
            lines.addAll(
                Paragraph.lines(
                    url
                        + " now expects another key. The default, without ?pin=KEY, is the"
                        + " base's key.")));
    addNodeSentence(lines, doc, "applied", "Received by %s.");
    addNodeSentence(
        lines,
        doc,
        "keeping_earlier",
        "An earlier address stays on %s until a listed one works there.");
    addNodeSentence(lines, doc, "refused", "Refused by %s, because of `keep: [links]`.");
    addNodeSentence(
        lines, doc, "waiting_for", "No answer yet from %s. Check again: echofield link share");
    return lines;
  }

  private static void addUrlList(
      List<String> lines, AnswerFields doc, String field, String heading) {
    if (!doc.texts(field).isEmpty()) {
      lines.add(heading);
      doc.texts(field).forEach(url -> lines.add("  " + withoutPin(url)));
    }
  }

  private static String withoutPin(String url) {
    return url.replaceFirst("\\?.*", "");
  }

  private static void addNodeSentence(
      List<String> lines, AnswerFields doc, String field, String sentence) {
    List<String> names = doc.docs(field).stream().map(row -> row.text("node")).toList();
    if (!names.isEmpty()) {
      lines.addAll(Paragraph.lines(sentence.replace("%s", MessageCatalog.joinNames(names))));
    }
  }
}
