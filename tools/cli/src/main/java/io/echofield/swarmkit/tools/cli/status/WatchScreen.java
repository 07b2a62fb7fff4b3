package io.echofield.swarmkit.tools.cli.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.TerminalSize;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.TerminalRedraw;
import io.echofield.swarmkit.tools.show.TimeText;
import io.echofield.swarmkit.tools.show.WatchFrames;
import io.echofield.swarmkit.tools.show.WatchFrames.View;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The live screen of {@code watch}. Queries the agent once a second until the user quits. */
final class WatchScreen {
  private static final long REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long TASKS_MAX = 100;
  private static final int CALL_MILLIS_MAX = 3_000;

  /**
   * Escape sequence that switches to the alternate screen and hides the cursor. {@link
   * #LEAVE_ALTERNATE_SCREEN} undoes it.
   */
  private static final String ENTER_ALTERNATE_SCREEN = "\u001b[?1049h\u001b[?25l\u001b[H";

  private static final String LEAVE_ALTERNATE_SCREEN = "\u001b[?25h\u001b[?1049l";

  // Set at construction.
  private final Globals globals;
  private final PrintStream out;
  private final TerminalRedraw screen;
  private final WatchFrames frames;

  // The state that is currently displayed.
  private View view = View.FLEET;
  private AnswerFields overview = new AnswerFields(Map.of());
  private AnswerFields tasks = new AnswerFields(Map.of());
  private long lastAnswerNanos = System.nanoTime();
  private Optional<AgentCalls> agent = Optional.empty();

  @GuardedBy("this")
  private boolean closed;

  WatchScreen(Globals globals) {
    this.globals = globals;
    this.out = globals.terminal().out();
    this.screen = new TerminalRedraw(out, new TerminalSize());
    this.frames = new WatchFrames(globals.colours());
  }

  int run() throws IOException, InterruptedException {
    agent = connect();
    if (agent.isEmpty()) {
      throw AgentChoice.notRunning(globals);
    }
    refresh();
    KeyReader keys = KeyReader.open(globals.terminal().in(), globals.terminal().inIsTerminal());
    StopHook hook = StopHook.of(() -> close(keys));
    try {
      out.print(ENTER_ALTERNATE_SCREEN);
      watch(keys);
    } finally {
      close(keys);
      hook.close();
      agent.ifPresent(AgentCalls::close);
    }
    return Exit.OK;
  }

  private void watch(KeyReader keys) throws IOException, InterruptedException {
    long lastRefreshNanos = System.nanoTime();
    while (true) {
      draw();
      int key = keys.next();
      if (key == 'q') {
        return;
      }
      View next = view.afterKey(key);
      if (next != view || System.nanoTime() - lastRefreshNanos >= REFRESH_INTERVAL_NANOS) {
        view = next;
        refresh();
        lastRefreshNanos = System.nanoTime();
      }
    }
  }

  /**
   * Restores the terminal. Synchronized with {@link #draw}: after a signal, no frame may overwrite
   * the restored screen.
   */
  private synchronized void close(KeyReader keys) {
    if (!closed) {
      closed = true;
      keys.close();
      out.print(LEAVE_ALTERNATE_SCREEN);
      out.flush();
    }
  }

  private synchronized void draw() {
    if (!closed) {
      Instant now = Instant.now();
      screen.draw(
          List.of(), size -> frames.lines(view, overview, tasks, connectionWarning(), size, now));
    }
  }

  private String connectionWarning() {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - lastAnswerNanos);
    return agent.isPresent() && seconds < 5
        ? ""
        : overview.as(Overview.class).node()
            + " has not answered for "
            + TimeText.seconds(seconds)
            + ".";
  }

  /** Queries what the view needs. Connects again if the agent was restarted. */
  private void refresh() {
    if (agent.isEmpty()) {
      agent = connect();
    }
    if (agent.isEmpty()) {
      return;
    }
    ApiAnswer answer = agent.get().call("overview", Map.of());
    if (answer.isError()) {
      if (overview.fields().isEmpty()) {
        AnswerPrinter.check(answer);
      }
      agent.get().close();
      agent = Optional.empty();
      return;
    }
    overview = AnswerFields.of(answer);
    lastAnswerNanos = System.nanoTime();
    if (view == View.TASKS) {
      Map<String, Object> newest = Map.of("limit", TASKS_MAX, "hide_internal", true);
      tasks = AnswerFields.of(agent.get().call("task.list", newest));
    }
  }

  /**
   * Connects only if the agent is running, because opening its store would keep it from starting.
   */
  private Optional<AgentCalls> connect() {
    try {
      Optional<RunningAgent> running = AgentChoice.findRunning(globals);
      return running.map(found -> AgentChoice.calls(found, CALL_MILLIS_MAX));
    } catch (Failure e) {
      if (!overview.fields().isEmpty()) {
        // The agent has responded before, so it may just be restarting.
        return Optional.empty();
      }
      throw e;
    }
  }
}
