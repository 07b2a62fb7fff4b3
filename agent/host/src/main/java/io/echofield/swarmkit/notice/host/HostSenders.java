package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.AlertSenders;
import io.echofield.swarmkit.notice.AlertText;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.TopicPublisher;

/** Creates this machine's senders. Any thread. */
public final class HostSenders implements AlertSenders {
  private final TopicPublisher publisher;
  private final WebClient web;
  private final Tls tls;
  private final ClientProxies proxies;

  /**
   * Creates the senders.
   *
   * @param publisher for destinations that are topics
   * @param proxies for web services; mails go directly
   */
  public HostSenders(TopicPublisher publisher, Proxies proxies) {
    this(publisher, proxies, Tls.system());
  }

  /**
   * As above.
   *
   * @param tls which servers are trusted
   */
  public HostSenders(TopicPublisher publisher, Proxies proxies, Tls tls) {
    this.publisher = publisher;
    this.proxies = new ClientProxies(proxies);
    this.web = new WebClient(tls, this.proxies);
    this.tls = tls;
  }

  @Override
  public AlertSender to(Destination destination) {
    String name = destination.name();
    return new CleaningSender(
        switch (destination.kind()) {
          case TOPIC -> new TopicSender(name, destination.address(), publisher);
          case PROGRAM ->
              new ProgramSender(
                  name,
                  destination.address(),
                  destination.method().equals(Destination.MAIL)
                      ? AlertMail::text
                      : alert -> alert.text() + "\n");
          case URL ->
              new AddressSender(destination, address -> service(address, destination), proxies);
        });
  }

  private DeliveryService service(Address address, Destination destination) {
    return switch (address.service()) {
      case NTFY -> new NtfySender(web);
      // Not before a mail is sent: only then Java has to load the library.
      case MAIL -> new MailSender(tls, "");
      case TELEGRAM -> new TelegramSender(web);
      case WEBHOOK -> new WebhookSender(web, destination);
    };
  }

  /** Whatever wrote the alert, services get clean texts. */
  private record CleaningSender(AlertSender sender) implements AlertSender {
    @Override
    public String name() {
      return sender.name();
    }

    @Override
    public String send(Alert alert, long deadlineNanos) throws DeliveryException {
      return sender.send(
          new Alert(
              AlertText.clean(alert.node()),
              AlertText.clean(alert.text()),
              AlertText.clean(alert.incident()),
              alert.time(),
              alert.urgent(),
              alert.link()),
          deadlineNanos);
    }

    @Override
    public AlertSender only(String receiver) {
      return new CleaningSender(sender.only(receiver));
    }

    @Override
    public boolean isOpen(long deadlineNanos) {
      return sender.isOpen(deadlineNanos);
    }
  }
}
