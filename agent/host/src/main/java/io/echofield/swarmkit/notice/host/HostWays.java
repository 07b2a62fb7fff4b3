package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.NoticeText;
import io.echofield.swarmkit.notice.TopicPublisher;
import io.echofield.swarmkit.notice.Way;
import io.echofield.swarmkit.notice.WayException;
import io.echofield.swarmkit.notice.Ways;

/** The ways that lead from this machine. Any thread. */
public final class HostWays implements Ways {
  private final TopicPublisher publisher;
  private final Web web;
  private final Tls tls;
  private final ClientProxies proxies;

  /**
   * @param publisher for destinations that are topics
   * @param proxies may stand between this machine and web services; mails go directly
   */
  public HostWays(TopicPublisher publisher, Proxies proxies) {
    this(publisher, proxies, Tls.system());
  }

  /**
   * As above.
   *
   * @param tls which servers are trusted
   */
  public HostWays(TopicPublisher publisher, Proxies proxies, Tls tls) {
    this.publisher = publisher;
    this.proxies = new ClientProxies(proxies);
    this.web = new Web(tls, this.proxies);
    this.tls = tls;
  }

  @Override
  public Way to(Destination destination) {
    String name = destination.name();
    return new CleanWay(
        switch (destination.kind()) {
          case TOPIC -> new TopicWay(name, destination.address(), publisher);
          case PROGRAM ->
              new ProgramWay(
                  name,
                  destination.address(),
                  destination.method().equals(Destination.MAIL)
                      ? NoticeMail::text
                      : notice -> notice.text() + "\n");
          case URL ->
              new AddressWay(destination, address -> service(address, destination), proxies);
        });
  }

  private Service service(Address address, Destination destination) {
    return switch (address.service()) {
      case NTFY -> new NtfyWay(web);
      // Not before a mail is sent: only then Java has to load the library.
      case MAIL -> new MailWay(tls, "");
      case TELEGRAM -> new TelegramWay(web);
      case WEBHOOK -> new WebhookWay(web, destination);
    };
  }

  /** Whatever wrote the notice, services get clean texts. */
  private record CleanWay(Way way) implements Way {
    @Override
    public String name() {
      return way.name();
    }

    @Override
    public String send(Notice notice, long deadlineNanos) throws WayException {
      return way.send(
          new Notice(
              NoticeText.clean(notice.node()),
              NoticeText.clean(notice.text()),
              NoticeText.clean(notice.incident()),
              notice.time(),
              notice.urgent()),
          deadlineNanos);
    }

    @Override
    public Way only(String receiver) {
      return new CleanWay(way.only(receiver));
    }

    @Override
    public boolean isOpen(long deadlineNanos) {
      return way.isOpen(deadlineNanos);
    }
  }
}
