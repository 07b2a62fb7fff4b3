package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.link.RecordingLink;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link over a Meshtastic radio: each frame is one broadcast on the swarm's channel. While the
 * link is down it leaves the port free, so that people can change the radio's settings.
 */
public final class MeshtasticLink extends RecordingLink {
  private static final Logger LOG = LoggerFactory.getLogger(MeshtasticLink.class);

  private static final long RETRY_MILLIS_MIN = 2_000;
  private static final long RETRY_MILLIS_MAX = 20_000;

  // Set at construction.
  private final MeshtasticSettings settings;
  private final LinkThread thread = new LinkThread(recorder);
  private final Framing framing = new Framing();

  /** The current radio session; empty while the link is down. */
  private volatile Optional<RadioSession> session = Optional.empty();

  // Confined to the link's thread.
  private LinkEvents events;

  private int failures;

  public MeshtasticLink(MeshtasticSettings settings) {
    super(new LinkStatusRecorder(settings.name(), "meshtastic", settings.address().text()));
    this.settings = settings;
  }

  @Override
  public LinkLimits limits() {
    return session
        .map(up -> LinkLimits.radio(settings.frameBytes(), up.watch.share()))
        .orElseGet(() -> LinkLimits.radio(settings.frameBytes(), 1));
  }

  @Override
  public Optional<RadioState> radio() {
    return session.map(up -> up.watch.state(framing));
  }

  @Override
  public void start(LinkHello hello, LinkEvents node) {
    events = node;
    thread.start(this::run);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    if (outgoing.channel() == Channel.HEALTH) {
      return true; // Health documents are too large for a radio.
    }
    return outgoing.fits(settings.frameBytes())
        && session.filter(up -> up.offer(outgoing)).isPresent();
  }

  @Override
  public void stop(long graceMillis) {
    thread.requestStop(graceMillis);
    thread.awaitEnd(graceMillis + RETRY_MILLIS_MIN);
  }

  private void run() throws InterruptedException {
    while (!thread.isStopping()) {
      try {
        RadioClient client = new RadioClient(RadioPort.open(settings.address()), framing, thread);
        try {
          serve(client);
          if (session.isPresent()) {
            session.get().finish();
          }
        } finally {
          client.close();
        }
      } catch (RadioFault e) {
        onFailure(e);
      } catch (IOException | RuntimeException e) {
        onFailure(new RadioFault("the radio cannot be used: " + e, "plug it in again"));
      }
    }
    session = Optional.empty();
  }

  private void onFailure(RadioFault fault) throws InterruptedException {
    boolean wasStable =
        session.isPresent()
            && System.currentTimeMillis() - status().sinceWallMillis() > RETRY_MILLIS_MAX;
    endSession(fault.getMessage());
    if (recorder.markDown(fault.getMessage(), fault.advice)) {
      LOG.warn(
          "link={} state=down reason=\"{}\" next=\"{}\"", name(), fault.getMessage(), fault.advice);
    }
    failures = fault.absent || wasStable ? 1 : failures + 1;
    thread.pause(Backoff.delayMillis(failures, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX));
  }

  private void endSession(String reason) {
    if (session.isPresent()) {
      session = Optional.empty();

      events.down(reason);
    }
  }

  /**
   * Runs the link, rereading the radio's settings whenever they may have changed. The link stays up
   * if they have not.
   */
  private void serve(RadioClient client) throws RadioFault, InterruptedException {
    recorder.setAddress(client.port.name());
    for (var radio = client.readSettings(); radio.isPresent(); radio = client.readSettings()) {
      Bytes key = settings.key().get();
      Optional<RadioSetup> setup = RadioSetup.of(client, radio.get(), settings, key);
      if (setup.isEmpty()) {
        return;
      } else if (!setup.equals(session.map(up -> up.watch.setup))) {
        endSession("the radio's settings changed");
        RadioWatch watch =
            new RadioWatch(setup.get(), settings, radio.get().load(), LinkThread.monoMillis());
        session = Optional.of(new RadioSession(client, watch, recorder, events));
        LOG.info("link={} state=up air=\"{}\"", name(), radio().orElseThrow().air());
        events.up();
      }
      session.orElseThrow().exchangeFrames(() -> key.equals(settings.key().get()));
    }
  }
}
