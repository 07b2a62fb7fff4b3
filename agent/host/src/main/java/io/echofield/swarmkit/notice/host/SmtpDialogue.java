package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * One connection to a mail server, which remembers the replies. The library's exceptions omit some
 * of them, and do not show whether the server may have accepted the mail. Not thread-safe.
 */
final class SmtpDialogue extends SMTPTransport {
  /** Timeout for the greeting and for commands: the longest that RFC 5321, 4.5.3.2, recommends. */
  static final int COMMAND_MILLIS_MAX = 5 * 60_000;

  /**
   * Timeout for the reply to the message data (RFC 5321, 4.5.3.2). Giving up earlier causes
   * duplicates.
   */
  private static final int MAIL_MILLIS_MAX = 10 * 60_000;

  /** Timeout for RSET and QUIT. It is short, because the result is already known. */
  private static final int CLOSING_MILLIS_MAX = 2_000;

  /** The server's reply to a command. For the greeting, {@code command} is empty. */
  record Reply(String command, int code, String text) {
    boolean isRefusal() {
      return code >= 400;
    }

    /**
     * Whether the failure is permanent. 552 to RCPT is an old code for 452. Source: RFC 5321,
     * 4.5.3.1.10.
     */
    boolean isPermanent() {
      return code >= 500 && !(code == 552 && command.equals("RCPT"));
    }

    /** Omits the reply's text, which may contain secrets. */
    @Override
    public String toString() {
      return command + " " + code;
    }
  }

  // Set at construction.
  private final Address server;
  private final Socket socket;

  // State of the SMTP session.
  private final List<Reply> recipientReplies = new ArrayList<>();
  private String command = "";
  private Optional<Reply> refusal = Optional.empty();
  private boolean dataSent;
  private Optional<String> receipt = Optional.empty();

  /** Creates a session; {@code socket} is the plain connection underneath TLS. */
  SmtpDialogue(Session session, Address server, Socket socket) {
    super(session, new URLName("smtp", server.host(), server.port(), null, null, null));
    this.server = server;
    this.socket = socket;
  }

  @Override
  protected synchronized boolean protocolConnect(
      String host, int port, String user, String password) throws MessagingException {
    return super.protocolConnect(
        host,
        port,
        server.user().isEmpty() ? null : server.user(),
        server.password().isEmpty() ? null : server.password());
  }

  @Override
  protected void sendCommand(String line) throws MessagingException {
    command = line.split(" ", 2)[0];
    if (isClosing()) {
      setReadTimeout(CLOSING_MILLIS_MAX);
    }
    super.sendCommand(line);
  }

  private boolean isClosing() {
    return command.equals("RSET") || command.equals("QUIT");
  }

  private void setReadTimeout(int millis) throws MessagingException {
    try {
      socket.setSoTimeout(millis);
    } catch (IOException e) {
      throw new MessagingException("the connection is closed", e);
    }
  }

  @Override
  protected int readServerResponse() throws MessagingException {
    int code = super.readServerResponse();
    if (code > 0 && !isClosing()) {
      Reply reply = new Reply(command, code, getLastServerResponse());
      if (command.equals("RCPT")) {
        recipientReplies.add(reply);
      } else if (!reply.isRefusal()) {
        refusal = Optional.empty();
      } else if (refusal.isEmpty() || refusal.get().isPermanent()) {
        // After a temporary EHLO failure the library tries HELO, whose reply is less informative.
        refusal = Optional.of(reply);
      }
    }
    return code;
  }

  @Override
  protected void finishData() throws IOException, MessagingException {
    setReadTimeout(MAIL_MILLIS_MAX);
    dataSent = true;
    super.finishData();
    receipt = Optional.of(getLastServerResponse());
  }

  /** Returns the reply with which the server accepted the mail; empty if it did not. */
  Optional<String> receipt() {
    return receipt;
  }

  /** Returns the refusal that ended the session, excluding refusals of individual recipients. */
  Optional<Reply> refusal() {
    return refusal;
  }

  /** Returns the replies to the RCPT commands, in recipient order. */
  List<Reply> recipientReplies() {
    return List.copyOf(recipientReplies);
  }

  /**
   * Whether the whole mail was sent, in which case it may be delivered even without a confirmation.
   */
  boolean isDataSent() {
    return dataSent;
  }
}
