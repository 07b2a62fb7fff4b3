package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.WayException;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Gives mails to a mail server. */
record MailWay(Tls tls) implements Service {
  private static final String CONNECT_MILLIS_MAX = "5000";
  private static final String ANSWER_MILLIS_MAX = "10000";

  @Override
  public String send(Address to, Notice notice) throws WayException {
    Secrets secrets = new Secrets(to, List.of());
    Session session = session(to);
    try (SMTPTransport transport =
        (SMTPTransport) session.getTransport(to.tls() ? "smtps" : "smtp")) {
      MimeMessage mail = NoticeMail.of(session, notice, to.options().get("from"));
      InternetAddress[] receivers = InternetAddress.parse(to.options().get("to"));
      mail.setRecipients(MimeMessage.RecipientType.TO, receivers);
      mail.saveChanges();
      transport.connect(
          to.host(),
          to.port(),
          to.user().isEmpty() ? null : to.user(),
          to.password().isEmpty() ? null : to.password());
      try {
        transport.sendMessage(mail, receivers);
      } catch (SendFailedException e) {
        // Sent again, those who have it would get it twice.
        if (e.getValidSentAddresses() == null || e.getValidSentAddresses().length == 0) {
          throw e;
        }
        return "accepted for "
            + e.getValidSentAddresses().length
            + " of "
            + receivers.length
            + " receivers; refused: "
            + secrets.words(answer(e));
      }
      return "accepted: " + secrets.words(transport.getLastServerResponse());
    } catch (MessagingException e) {
      throw failed(e, to, secrets);
    }
  }

  private Session session(Address to) throws WayException {
    Properties settings = new Properties();
    String prefix = to.tls() ? "mail.smtps." : "mail.smtp.";
    boolean hasAccount = !to.user().isEmpty();
    // A server on this machine mostly has a certificate for another name, and nobody listens there.
    String encrypts = to.options().getOrDefault("tls", to.isLocal() ? "no" : "");
    settings.put(prefix + "auth", String.valueOf(hasAccount));
    settings.put(prefix + "starttls.enable", String.valueOf(!encrypts.equals("no")));
    settings.put(
        prefix + "starttls.required",
        String.valueOf(encrypts.equals("yes") || (encrypts.isEmpty() && hasAccount)));
    settings.put(prefix + "ssl.checkserveridentity", "true");
    settings.put(prefix + "connectiontimeout", CONNECT_MILLIS_MAX);
    settings.put(prefix + "timeout", ANSWER_MILLIS_MAX);
    settings.put(prefix + "writetimeout", ANSWER_MILLIS_MAX);
    settings.put(prefix + "sendpartial", "true");
    // The machine's own name would need a name service; mail programs say this too.
    settings.put(prefix + "localhost", "[127.0.0.1]");
    try {
      settings.put(prefix + "ssl.socketFactory", tls.context().getSocketFactory());
    } catch (IOException e) {
      throw new WayException(e.getMessage(), e);
    }
    return Session.getInstance(settings);
  }

  private static WayException failed(MessagingException e, Address to, Secrets secrets) {
    int code = code(e);
    String words = secrets.words(answer(e));
    if (e instanceof AuthenticationFailedException) {
      return new WayException(
          to.name() + " refuses user or password: " + words, !words.startsWith("4"), e);
    } else if (code > 0) {
      return new WayException(to.name() + " refuses the mail: " + words, code >= 500, e);
    } else if (e.getMessage() != null && e.getMessage().contains("STARTTLS is required")) {
      return new WayException(
          to.name()
              + " offers no encryption, so it gets no password; write smtps://, or ask its"
              + " operator",
          true,
          e);
    }
    return new WayException(Reachable.reason(e, to), e);
  }

  private static String answer(MessagingException e) {
    MessagingException best = e;
    for (Exception next = e;
        next instanceof MessagingException one;
        next = one.getNextException()) {
      best = code(one) > 0 ? one : best;
    }
    return String.valueOf(best.getMessage());
  }

  /** The server's code for the refusal; 0 if it refused nothing. */
  private static int code(MessagingException e) {
    for (Exception next = e;
        next instanceof MessagingException one;
        next = one.getNextException()) {
      int code =
          one instanceof SMTPSendFailedException sending
              ? sending.getReturnCode()
              : one instanceof SMTPAddressFailedException address
                  ? address.getReturnCode()
                  : one instanceof SMTPSenderFailedException sender ? sender.getReturnCode() : 0;
      if (code > 0) {
        return code;
      }
    }
    return 0;
  }
}
