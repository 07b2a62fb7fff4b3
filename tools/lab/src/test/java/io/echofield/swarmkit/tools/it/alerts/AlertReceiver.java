package io.echofield.swarmkit.tools.it.alerts;

import static io.echofield.swarmkit.testing.Waits.await;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What people get: a mail server, and a stand-in for ntfy, each behind a cable.
 *
 * <p>Source of the stand-in: docs.ntfy.sh/publish, "Publish as JSON".
 */
final class AlertReceiver implements AutoCloseable {
  // Another Python on the PATH lacks Debian's packages.
  private static final String PYTHON = "/usr/bin/python3";
  private static final String SERVER = "../../../agent/fixtures/src/main/resources/smtp/server.py";

  /** The text, and the node that sent it. */
  private static final Pattern MAIL =
      Pattern.compile("\\n\\n([^\\n]+)\\n\\n([a-z0-9-]+), [^\\n]*Z\\n");

  private final Path mails;
  private final HttpServer ntfy;
  private final TcpProxy mailCable;
  private final TcpProxy phoneCable;
  private final List<Message> onPhone = new CopyOnWriteArrayList<>();
  private volatile Consumer<Message> beforeAnswer = message -> {};

  /** How people get a message. */
  enum Channel {
    MAIL,
    PHONE
  }

  /**
   * A message as people read it.
   *
   * @param sender the node that sent it
   */
  record Message(Channel channel, String sender, String text, long wallMillis) {
    private static final Pattern PARTS =
        Pattern.compile(
            "(?:The link \\S+ is down: )?(.+?) (?:has been|have been|is|are|was|were|should) .*"
                + " #(\\w{4})\\b.*");

    private String part(int group) {
      Matcher parts = PARTS.matcher(text);
      return parts.matches() ? parts.group(group) : "";
    }

    String number() {
      return part(2);
    }

    /** Whether it says this of a machine, instead of only mentioning it. */
    boolean isAbout(String machine) {
      return List.of(part(1).split(", | and ")).contains(machine);
    }

    /** Whether people hear of the incident for the first time. */
    boolean begins() {
      return text.matches(".* (been silent since|should be back since|silent from) .*");
    }

    /** Whether people hear that the machines are back. */
    boolean ends() {
      return text.matches(".* (back after|shut down properly after|silent from) .*");
    }
  }

  /** Starts both in the lab, which ends the mail server. */
  AlertReceiver(Lab lab) throws IOException {
    mails = Files.createDirectories(lab.folder().resolve("mails"));
    Path port = lab.folder().resolve("smtp-port");
    Path program = lab.home().resolve(SERVER).normalize();
    List<String> command = List.of(PYTHON, program.toString(), mails.toString(), "plain");
    lab.start(command, port, lab.folder().resolve("smtp.log"));
    await("the mail server listens", Duration.ofSeconds(20))
        .until(() -> Files.readString(port).endsWith("\n"));
    mailCable = TcpProxy.to(Integer.parseInt(Files.readString(port).strip()));
    ntfy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ntfy.setExecutor(Executors.newCachedThreadPool(AlertReceiver::daemon));
    ntfy.createContext("/", this::show);
    ntfy.start();
    phoneCable = TcpProxy.to(ntfy.getAddress().getPort());
  }

  private static Thread daemon(Runnable body) {
    Thread thread = new Thread(body, "ntfy");
    thread.setDaemon(true);
    return thread;
  }

  private void show(HttpExchange exchange) throws IOException {
    try (exchange) {
      Map<String, Object> sent = JSON.std.mapFrom(exchange.getRequestBody());
      Message message =
          new Message(
              Channel.PHONE,
              String.valueOf(sent.get("title")),
              String.valueOf(sent.get("message")),
              System.currentTimeMillis());
      onPhone.add(message);
      beforeAnswer.accept(message);
      exchange.sendResponseHeaders(200, -1);
    }
  }

  /** The value of {@code notices.to} for both. */
  String addresses() {
    return "[\"smtp://127.0.0.1:"
        + mailCable.port()
        + "/?from=base@example.org&to=anna@example.org\", \"ntfy+http://127.0.0.1:"
        + phoneCable.port()
        + "/north-sea\"]";
  }

  /** Calls this with each message for the phone before ntfy answers. */
  void beforeAnswer(Consumer<Message> action) {
    beforeAnswer = action;
  }

  TcpProxy mailCable() {
    return mailCable;
  }

  TcpProxy phoneCable() {
    return phoneCable;
  }

  /** Returns all messages so far, in the order of each way. */
  List<Message> messages() throws IOException {
    List<Message> all = new ArrayList<>(onPhone);
    try (Stream<Path> files = Files.list(mails)) {
      for (Path file : files.toList()) {
        mail(file).ifPresent(all::add);
      }
    }
    return all;
  }

  /** Returns a mail; empty while the server still writes it. */
  private static Optional<Message> mail(Path file) throws IOException {
    Matcher matcher = MAIL.matcher(Files.readString(file).replace("\r\n", "\n"));
    long wallMillis = Files.getLastModifiedTime(file).toMillis();
    return matcher.find()
        ? Optional.of(new Message(Channel.MAIL, matcher.group(2), matcher.group(1), wallMillis))
        : Optional.empty();
  }

  @Override
  public void close() {
    mailCable.close();
    phoneCable.close();
    ntfy.stop(0);
  }
}
