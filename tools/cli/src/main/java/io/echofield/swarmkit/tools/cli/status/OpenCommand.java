package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.tools.cli.Browser;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = "echofield open [-n NODE] [--print] [--renew] [-o json]",
    description = {
      "Opens the dashboard of a running node, and prints its link.",
      "Anyone with the link can see machines and tasks, but change nothing. To use it from",
      "phones and other machines, set http.page: 0.0.0.0:8443 in the configuration."
    },
    footer = {
      "  echofield open              opens the page and prints its link",
      "  echofield open --print      prints the link alone, as over ssh",
      "  echofield open --renew      a new link; earlier ones open nothing any more"
    })
public final class OpenCommand extends Subcommand {
  @Option(names = "--print", description = "print the link only; start no browser")
  private boolean print;

  @Option(names = "--renew", description = "create a new link; earlier links stop working")
  private boolean renew;

  @Override
  public Integer call() {
    return request("page.link")
        .with("renew", renew)
        .judgedBy(this::openInBrowser)
        .print((doc, colours, now) -> lines(doc));
  }

  private ApiAnswer openInBrowser(ApiAnswer answer) {
    boolean people = globals.format() == Format.TABLE && globals.terminal().outIsTerminal();
    if (!answer.isError() && !print && people) {
      Browser.open(answer.text("link"));
    }
    return answer;
  }

  private static List<String> lines(AnswerFields answer) {
    List<String> lines = new ArrayList<>();
    lines.add(answer.text("link"));
    List<String> elsewhere = answer.texts("elsewhere");
    if (!elsewhere.isEmpty()) {
      lines.add("");
      lines.add("On other machines (the browser asks once whether to trust this node):");
      lines.addAll(elsewhere);
    }
    return lines;
  }
}
