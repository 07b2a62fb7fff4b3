package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.tools.cli.Browser;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.LoginFormatter;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = {
      "echofield open [-n NODE] [--print] [--renew] [-o json]",
      "       echofield open --operator [--as NAME] | --logins | --logout NAME"
    },
    description = {
      "Opens the dashboard of a running node, and prints its link.",
      "Anyone with the link can see machines and tasks, but change nothing. To use it from",
      "phones and other machines, set http.page: 0.0.0.0:8443 in the configuration."
    },
    footer = {
      "  echofield open              opens the dashboard and prints its link",
      "  echofield open --print      prints only the link, useful over ssh",
      "  echofield open --operator   a login link and QR code for one browser",
      "  echofield open --logins     who is logged in, and what they did",
      "  echofield open --renew      a new link; revokes old links and all logins"
    })
public final class OpenCommand extends Subcommand {
  @Option(names = "--print", description = "print the link without opening a browser")
  private boolean print;

  @Option(names = "--renew", description = "create a new link and revoke earlier links and logins")
  private boolean renew;

  @Option(
      names = "--operator",
      description = "print a link that logs one browser in as an operator")
  private boolean operator;

  @Option(names = "--as", paramLabel = "NAME", description = "name of that login (default: yours)")
  private String name;

  @Option(names = "--logins", description = "list the logins and their last requests")
  private boolean logins;

  @Option(names = "--logout", paramLabel = "NAME", description = "end logins by name or ID")
  private String logout;

  @Override
  public Integer call() {
    if (Stream.of(renew, operator, logins, logout != null).filter(given -> given).count() > 1) {
      throw new Failure(
          Exit.USAGE,
          "--renew, --operator, --logins and --logout are mutually exclusive",
          "use only one");
    } else if (name != null && !operator) {
      throw new Failure(Exit.USAGE, "--as applies only to operator logins", "add --operator");
    } else if (operator) {
      return logIn();
    } else if (logins) {
      return request("page.logins").print("logins", LoginFormatter::list);
    } else if (logout != null) {
      return request("page.logout")
          .with("which", logout)
          .print((doc, colours, now) -> formatLogout(doc));
    }
    return request("page.link")
        .with("renew", renew)
        .mapAnswer(this::openInBrowser)
        .print((doc, colours, now) -> lines(doc));
  }

  /**
   * Prints a single-use login link. Does not open a browser, which would use up a link meant for a
   * phone.
   */
  private int logIn() {
    String user = System.getenv().getOrDefault("SUDO_USER", ThisUser.name());
    boolean withQrCode = globals.terminal().outIsTerminal() && !print;
    return request("page.login")
        .with("name", name != null ? name : user)
        .print((doc, colours, now) -> {
          HintPrinter.print(globals, Paragraph.lines(explanation(doc)));
          return LoginFormatter.link(doc, colours, withQrCode);
        });
  }

  private static String explanation(AnswerFields answer) {
    return Texts.format(
            "This link logs one browser in as %s and expires in %d minutes. The browser can"
                + " then approve, restart and"
                + " run scripts.",
            answer.text("name"), answer.number("valid_s") / 60)
        + (answer.texts("elsewhere").isEmpty()
            ? " For a phone and a QR code, first set http.page: 0.0.0.0:8443."
            : "");
  }

  private static List<String> formatLogout(AnswerFields answer) {
    List<String> lines =
        answer.docs("ended").stream()
            .map(login -> "Ended the login " + login.text("id") + " of " + login.text("name") + ".")
            .toList();
    return lines.isEmpty() ? List.of("Revoked the unused link.") : lines;
  }

  private ApiAnswer openInBrowser(ApiAnswer answer) {
    boolean isInteractive = globals.format() == Format.TABLE && globals.terminal().outIsTerminal();
    if (!answer.isError() && !print && isInteractive) {
      Browser.open(answer.text("link"));
    }
    return answer;
  }

  private static List<String> lines(AnswerFields answer) {
    List<String> lines = new ArrayList<>();
    lines.add(answer.text("link"));
    List<String> remoteLinks = answer.texts("elsewhere");
    if (!remoteLinks.isEmpty()) {
      lines.add("");
      lines.add("On other machines (the browser asks once whether to trust this node):");
      lines.addAll(remoteLinks);
    }
    return lines;
  }
}
