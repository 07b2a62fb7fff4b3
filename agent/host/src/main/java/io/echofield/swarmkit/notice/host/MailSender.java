package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.host.SmtpDialogue.Reply;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Submits mails to a mail server. */
final class MailSender implements DeliveryService {
  private static final int REPLY_CHARACTERS_MAX = 240;

  /** Matches a reply that rejects the HELO name. Postfix and others send it only after RCPT. */
  private static final Pattern HELO_REJECTION =
      Pattern.compile("\\b(helo|ehlo|fqdn)\\b|qualified host", Pattern.CASE_INSENSITIVE);

  /** Matches a line break in an SMTP reply, with the status codes that each line repeats. */
  private static final Pattern CONTINUATION =
      Pattern.compile("\\R[0-9]{3}[ -]([245]\\.[0-9]+\\.[0-9]+ )?");

  private final Tls tls;
  private final String receiver;

  /**
   * Creates an instance.
   *
   * @param receiver the only recipient, or empty for all recipients in the address
   */
  MailSender(Tls tls, String receiver) {
    this.tls = tls;
    this.receiver = receiver;
  }

  /** The outcome of one SMTP connection. */
  private record Attempt(SmtpDialogue dialogue, Optional<MessagingException> failure) {}

  @Override
  public DeliveryService only(String one) {
    return new MailSender(tls, one);
  }

  @Override
  public String send(Address to, Alert alert) throws DeliveryException {
    List<String> recipients =
        allRecipients(to).stream()
            .filter(each -> receiver.isEmpty() || each.equals(receiver))
            .toList();
    if (recipients.isEmpty()) {
      return "not sent: the recipient was removed";
    }
    Optional<String> name = HeloName.find();
    Attempt attempt = attempt(to, alert, recipients, name);
    if (name.isPresent() && rejectsHeloName(attempt.dialogue(), recipients.size())) {
      // A strict server requires a HELO name that resolves, so retry with an address literal.
      Attempt second = attempt(to, alert, recipients, Optional.empty());
      attempt = rejectsHeloName(second.dialogue(), recipients.size()) ? attempt : second;
    }
    if (attempt.dialogue().receipt().isEmpty()) {
      throw toDeliveryException(attempt, to, recipients.size());
    }
    return acceptedResult(attempt.dialogue(), to, recipients);
  }

  private static List<String> allRecipients(Address to) {
    return Stream.of(to.options().get("to").split(",", -1)).distinct().toList();
  }

  private Attempt attempt(Address to, Alert alert, List<String> recipients, Optional<String> name)
      throws DeliveryException {
    // Use a SocketChannel because, unlike a plain socket, it closes when the thread is interrupted.
    try (SocketChannel channel = SocketChannel.open()) {
      Socket socket = channel.socket();
      // Attach the host name for the certificate check; otherwise the library does a reverse
      // lookup.
      InetAddress host =
          InetAddress.getByAddress(to.host(), InetAddress.getByName(to.host()).getAddress());
      socket.connect(new InetSocketAddress(host, to.port()), ServerProbe.CONNECT_MILLIS_MAX);
      socket.setSoTimeout(SmtpDialogue.COMMAND_MILLIS_MAX);
      Session session =
          session(
              to,
              name.orElse(HeloName.literal(socket.getLocalAddress())),
              to.isLocal() && host.isLoopbackAddress());
      SmtpDialogue dialogue = new SmtpDialogue(session, to, socket);
      try (dialogue) {
        MimeMessage mail = AlertMail.of(session, alert, to.options().get("from"));
        mail.setRecipients(MimeMessage.RecipientType.TO, addresses(allRecipients(to)));
        mail.saveChanges();
        dialogue.connect(to.tls() ? startTls(socket, to) : socket);
        dialogue.sendMessage(mail, addresses(recipients));
      } catch (MessagingException e) {
        return new Attempt(dialogue, Optional.of(e));
      }
      return new Attempt(dialogue, Optional.empty());
    } catch (IOException e) {
      throw new DeliveryException(ServerProbe.reason(e, to), e);
    }
  }

  private static InternetAddress[] addresses(List<String> recipients) throws MessagingException {
    return InternetAddress.parse(String.join(",", recipients));
  }

  private Socket startTls(Socket socket, Address to) throws IOException {
    SSLSocket secure = (SSLSocket) tls.wrap(socket, to.host(), to.port());
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  private Session session(Address to, String name, boolean local) throws IOException {
    boolean hasAccount = !to.user().isEmpty();
    String tlsOption = to.tls() ? "no" : to.options().getOrDefault("tls", "");
    // Loopback traffic cannot be intercepted, but many servers accept a login only after STARTTLS.
    boolean relaxed = local && tlsOption.isEmpty();
    Properties settings = new Properties();
    settings.put("mail.smtp.auth", String.valueOf(hasAccount));
    settings.put(
        "mail.smtp.starttls.enable",
        String.valueOf(relaxed ? hasAccount : !tlsOption.equals("no")));
    settings.put(
        "mail.smtp.starttls.required",
        String.valueOf(tlsOption.equals("yes") || (tlsOption.isEmpty() && hasAccount && !local)));
    settings.put("mail.smtp.ssl.checkserveridentity", String.valueOf(!relaxed));
    if (relaxed) {
      // A local server's certificate is usually self-signed, or issued for its public name.
      settings.put("mail.smtp.ssl.trust", "*");
    } else {
      settings.put("mail.smtp.ssl.socketFactory", tls.context().getSocketFactory());
    }
    settings.put("mail.smtp.sendpartial", "true");
    settings.put("mail.smtp.localhost", name);
    return Session.getInstance(settings);
  }

  /**
   * Returns the result of an email that was accepted; throws if some of its recipients were
   * rejected.
   */
  private static String acceptedResult(SmtpDialogue dialogue, Address to, List<String> recipients)
      throws DeliveryException {
    List<Reply> replies = dialogue.recipientReplies();
    Optional<Reply> worst =
        replies.stream().filter(Reply::isRefusal).max(Comparator.comparing(Reply::isPermanent));
    if (worst.isEmpty()) {
      return "accepted: " + redactReply(dialogue.receipt().orElseThrow(), to);
    }
    List<String> deferred = new ArrayList<>();
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i).isRefusal() && !replies.get(i).isPermanent()) {
        deferred.add(recipients.get(i));
      }
    }
    throw DeliveryException.partial(
        to.name()
            + " accepted the mail for "
            + replies.stream().filter(reply -> !reply.isRefusal()).count()
            + " of "
            + recipients.size()
            + " recipients; "
            + (worst.get().isPermanent() ? "refused" : "deferred")
            + " for recipient "
            + (replies.indexOf(worst.get()) + 1)
            + ": "
            + redactReply(worst.get().text(), to),
        deferred,
        worst.get().isPermanent());
  }

  /**
   * Returns the reply that rejected the email for all recipients, preferring a temporary rejection.
   */
  private static Optional<Reply> refusal(SmtpDialogue dialogue, int recipients) {
    List<Reply> replies = dialogue.recipientReplies();
    boolean all = replies.size() == recipients && replies.stream().allMatch(Reply::isRefusal);
    return dialogue
        .refusal()
        .or(() ->
            replies.stream()
                .filter(reply -> all || reply.code() == 421)
                .min(Comparator.comparing(Reply::isPermanent)));
  }

  private static boolean rejectsHeloName(SmtpDialogue dialogue, int recipients) {
    return !dialogue.isDataSent()
        && refusal(dialogue, recipients)
            .filter(reply ->
                (reply.command().matches("EHLO|HELO") && reply.isPermanent())
                    || HELO_REJECTION.matcher(reply.text()).find())
            .isPresent();
  }

  private DeliveryException toDeliveryException(Attempt attempt, Address to, int recipients) {
    MessagingException e = attempt.failure().orElseThrow();
    Optional<Reply> refusal = refusal(attempt.dialogue(), recipients);
    String message = String.valueOf(e.getMessage());
    if (refusal.isPresent()) {
      Reply reply = refusal.get();
      String whom =
          receiver.isEmpty() ? "" : " for recipient " + (allRecipients(to).indexOf(receiver) + 1);
      String what =
          e instanceof AuthenticationFailedException ? "user or password" : "the mail" + whom;
      return new DeliveryException(
          to.name() + " refuses " + what + ": " + redactReply(reply.text(), to),
          reply.isPermanent(),
          e);
    } else if (attempt.dialogue().isDataSent()) {
      return DeliveryException.unknown(
          to.name() + " did not confirm the mail; it may have arrived", e);
    } else if (message.contains("STARTTLS is required")) {
      return new DeliveryException(
          to.name()
              + " offers no encryption, so no password is sent; use smtps://, or ask its"
              + " operator",
          true,
          e);
    } else if (e instanceof AuthenticationFailedException && to.password().isEmpty()) {
      return new DeliveryException(to.name() + " has a user without a password; add it", true, e);
    } else if (message.contains("No authentication mechanisms")) {
      return new DeliveryException(
          to.name() + " does not support password authentication; ask its operator", true, e);
    }
    return new DeliveryException(ServerProbe.reason(e, to), e);
  }

  private static String redactReply(String reply, Address to) {
    return new SecretRedactor(to, List.of())
        .redact(CONTINUATION.matcher(reply).replaceAll(" "), REPLY_CHARACTERS_MAX);
  }
}
