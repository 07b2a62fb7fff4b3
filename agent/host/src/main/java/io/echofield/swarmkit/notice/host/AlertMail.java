package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Alert;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Properties;

/** An alert formatted as an email. */
final class AlertMail extends MimeMessage {
  private static final String CHARSET = "UTF-8";
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ENGLISH);

  private final String id;

  private AlertMail(Session session, String id) {
    super(session);
    this.id = id;
  }

  /** Creates the email for an alert, without recipients. */
  static MimeMessage of(Session session, Alert alert, String from)
      throws MessagingException, UnsupportedEncodingException {
    String domain = from.substring(from.indexOf('@') + 1);
    // Derive the ID from the alert, because mailboxes hide duplicates with the same ID.
    AlertMail mail = new AlertMail(session, "<" + Template.id(alert) + "@" + domain + ">");
    mail.setFrom(new InternetAddress(from, alert.node(), CHARSET));
    mail.fill(alert);
    if (!alert.incident().isEmpty()) {
      // A common reference groups all emails about an incident into one thread.
      mail.setHeader(
          "References",
          "<" + alert.incident().replaceAll("[^A-Za-z0-9.-]", "-") + ".incident@" + domain + ">");
    }
    return mail;
  }

  /**
   * Returns the text of an email for a program like sendmail, which adds sender, recipients and ID.
   */
  static String text(Alert alert) {
    try {
      AlertMail mail = new AlertMail(Session.getInstance(new Properties()), "");
      mail.fill(alert);
      mail.saveChanges();
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      mail.writeTo(bytes, new String[] {"Message-ID"});
      return bytes.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (MessagingException | IOException e) {
      throw new IllegalStateException("cannot format the alert as an email", e);
    }
  }

  private void fill(Alert alert) throws MessagingException {
    setSubject(alert.text(), CHARSET);
    setHeader("Date", DATE.format(OffsetDateTime.now(ZoneOffset.UTC)));
    setHeader("Auto-Submitted", "auto-generated");
    if (alert.urgent()) {
      setHeader("Importance", "high");
    }
    setText(
        alert.text()
            + (alert.link().isEmpty() ? "" : "\r\n" + alert.link())
            + "\r\n\r\n"
            + alert.node()
            + ", "
            + alert.time().truncatedTo(ChronoUnit.SECONDS)
            + "\r\n",
        CHARSET);
  }

  @Override
  protected void updateMessageID() throws MessagingException {
    setHeader("Message-ID", id);
  }
}
