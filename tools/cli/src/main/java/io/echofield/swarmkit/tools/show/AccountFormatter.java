package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.ShellWord;
import java.util.ArrayList;
import java.util.List;

/** Formats answers about the accounts of other tools, and how these tools reach the broker. */
public final class AccountFormatter {
  private static final String CERTIFICATE_FILE = "broker.pem";

  private AccountFormatter() {}

  /**
   * Shows a new account and a command that tests it.
   *
   * @param broker the answer of {@code broker.certificate}; empty if unknown
   */
  public static List<String> formatAdded(AnswerFields answer, AnswerFields broker) {
    String name = answer.text("name");
    List<String> read = answer.texts("read");
    Lines lines =
        new Lines()
            .add("user      " + name, "password  " + answer.text("password"))
            .add("reads     " + filters(read), "writes    " + filters(answer.texts("write")))
            .add("", "The password will not be shown again.");
    String address;
    if (answer.has("broker_problem")) {
      return lines
          .add("The tool cannot connect yet:")
          .addIndented(answer.text("broker_problem"))
          .toList();
    } else if (answer.has("plain_port")) {
      if (answer.number("plain_port") == 0) {
        return lines
            .add("The broker's port changes at each start. Set broker.port: 1883, and restart.")
            .toList();
      }
      lines.add("Try it on this machine:", "");
      address = answer.fill(" -h {plain_host} -p {plain_port}");
    } else if (broker.texts("addresses").isEmpty() || broker.number("port") == 0) {
      return lines.toList();
    } else {
      lines.add("Try it:", "", "echofield broker certificate " + CERTIFICATE_FILE);
      address =
          " -h "
              + host(broker.texts("addresses"))
              + " -p "
              + broker.number("port")
              + " --cafile "
              + CERTIFICATE_FILE;
    }
    String tool = read.isEmpty() ? "mosquitto_pub" : "mosquitto_sub";
    String topic = read.isEmpty() ? topic(answer.texts("write").getFirst()) : read.getFirst();
    return lines
        .add(tool + address + " \\")
        .add("  -u " + ShellWord.of(name) + " -P " + answer.text("password") + " \\")
        .add("  -t " + ShellWord.of(topic) + (read.isEmpty() ? " -m hello" : " -v"))
        .toList();
  }

  /** Lists the accounts without their passwords. */
  public static List<String> list(AnswerFields answer, Colours colours) {
    Table table = new Table(colours, "NAME", "READS", "WRITES");
    for (AnswerFields one : answer.docs("accounts")) {
      table.row(one.text("name"), filters(one.texts("read")), filters(one.texts("write")));
    }
    List<String> lines =
        new ArrayList<>(
            table.linesOr(
                "no accounts; create one: echofield broker account add NAME --read 'swarm/#'"));
    for (AnswerFields one : answer.docs("accounts")) {
      for (String topic : one.texts("dropped_topics")) {
        lines.add(one.text("name") + ": dropped messages on " + Table.printable(topic));
      }
    }
    return lines;
  }

  /** Reports that the certificate was written to a file. */
  public static List<String> certificate(AnswerFields answer) {
    Lines lines = new Lines().add(answer.fill("{file} is the certificate of this node's broker."));
    String reach = answer.fill("Tools can reach the broker, port {port}, under these names only:");
    List<String> names = answer.texts("names");
    lines.addIf(!names.isEmpty(), reach);
    names.forEach(name -> lines.add("  " + name));
    return lines.toList();
  }

  private static String filters(List<String> filters) {
    return filters.isEmpty() ? "nothing" : Table.printable(String.join(" ", filters));
  }

  /** Returns a topic that matches the filter. */
  private static String topic(String filter) {
    return filter.replace("+", "test").replace("#", "test");
  }

  /**
   * Returns the address that other machines can most likely reach. Prefers IP addresses, because
   * host names need DNS. Skips IPv6, which mosquitto's clients cannot use.
   */
  static String host(List<String> addresses) {
    List<String> usable = addresses.stream().filter(one -> !one.contains(":")).toList();
    return usable.stream()
        .filter(one -> one.matches("[0-9.]+") && !one.startsWith("127."))
        .findFirst()
        .or(() -> usable.stream().filter(one -> !one.matches("localhost|127\\..*")).findFirst())
        .or(() -> usable.stream().findFirst())
        .orElse("localhost");
  }
}
