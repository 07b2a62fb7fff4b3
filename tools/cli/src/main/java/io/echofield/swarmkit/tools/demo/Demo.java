package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.show.Colours;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Demonstrates a swarm with real processes, a real broker and a real network partition.
 *
 * <p>{@link #close} stops and deletes everything. A shutdown hook may call it while another thread
 * runs the demo.
 */
public final class Demo implements AutoCloseable {
  private final DemoSwarm swarm;
  private final DemoStory story;
  private final DemoOptions options;
  private volatile Optional<StoryServer> webServer = Optional.empty();

  /** Creates only the temporary folder. */
  public Demo(DemoOptions options, Screen screen, Colours colours) {
    this.options = options;
    this.swarm = new DemoSwarm(options.nodes(), options.brokerPerNode());
    this.story = new DemoStory(swarm, options, screen, colours);
  }

  /**
   * Runs the demo. Returns when the swarm has converged. Without {@link
   * DemoOptions#exitsWhenConverged}, continues until the thread is interrupted.
   *
   * @throws Failure if a process ended or nothing progressed within the limit
   */
  public void run() throws InterruptedException {
    story.run();
    if (!options.exitsWhenConverged()) {
      story.watch();
    }
  }

  /**
   * Serves the demo as a web page on this machine. Call it before {@link #run}.
   *
   * @return the address of the page
   */
  public String serve() throws IOException {
    StoryServer server = new StoryServer();
    webServer = Optional.of(server);
    Map<String, String> links = new TreeMap<>();
    StoryPage page = new StoryPage(links, true);
    story.onChange(() -> {
      for (DemoNode node : swarm.nodes()) {
        if (!links.containsKey(node.name())) {
          node.dashboardLink().ifPresent(link -> links.put(node.name(), link));
        }
      }
      server.show(page.html(story.report(), swarm.last().name()));
    });
    return server.address();
  }

  /** Returns the demo so far as a web page in one file. */
  public String page() {
    return new StoryPage(Map.of(), false).html(story.report(), swarm.last().name());
  }

  public boolean hasConverged() {
    return story.report().hasConverged();
  }

  /** Returns the report so far: {@code echofield.demo/1}. */
  public Map<String, Object> document() {
    return story.report().document(swarm.last().name());
  }

  @Override
  public void close() {
    webServer.ifPresent(StoryServer::close);
    swarm.close();
  }
}
