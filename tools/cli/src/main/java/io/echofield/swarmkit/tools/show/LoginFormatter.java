package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Shows the logins of the dashboard. */
public final class LoginFormatter {
  private static final int REQUESTS_MAX = 15;
  private static final int SUBJECT_COLUMNS = 60;

  private LoginFormatter() {}

  /**
   * Returns the login links. If {@code withQrCode} is set and a phone can reach the dashboard, adds
   * a QR code.
   */
  public static List<String> link(AnswerFields answer, Colours colours, boolean withQrCode) {
    List<String> remoteLinks = answer.texts("elsewhere");
    List<String> lines = new ArrayList<>();
    if (withQrCode && !remoteLinks.isEmpty()) {
      lines.addAll(QrText.lines(remoteLinks.getFirst(), colours));
    }
    lines.addAll(remoteLinks);
    lines.add(answer.text("link"));
    return lines;
  }

  /** Returns the logins, and what they did last. */
  public static List<String> list(AnswerFields answer, Colours colours, Instant now) {
    Table logins = new Table(colours, "ID", "NAME", "SINCE", "LAST USED");
    for (AnswerFields login : answer.docs("logins")) {
      logins.row(
          login.text("id"),
          login.text("name"),
          TimeText.relative(login.text("since"), now),
          TimeText.relative(login.text("used"), now));
    }
    Table requests = new Table(colours, "TIME", "BY", "RESULT", "REQUEST");
    for (AnswerFields one : answer.docs("requests").stream().limit(REQUESTS_MAX).toList()) {
      String subject =
          one.text("subject").replaceAll("\\bid=(\\w{8})\\w*", "$1").replace("action=", "");
      String request = Table.printable(one.text("call").replace('.', ' ') + " " + subject);
      requests.row(
          TimeText.relative(one.text("time"), now),
          one.text("name"),
          one.text("result"),
          Columns.cutAtEnd(request, SUBJECT_COLUMNS));
    }
    String none = "no browser is logged in; to log one in: echofield open --operator";
    return new Lines().addAll(logins.linesOr(none)).addSection(requests.linesOr()).toList();
  }
}
