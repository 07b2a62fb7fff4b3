package io.echofield.swarmkit.app.node;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.multibindings.Multibinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.orders.OrderRegistry;
import io.echofield.swarmkit.app.root.RootResults;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.driver.Jobs;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Bindings for a command that opens the store while no agent is running. They run no links, checks
 * or actions.
 */
final class OfflineModule extends AbstractModule {
  @Override
  protected void configure() {
    Multibinder.newSetBinder(binder(), Link.class);
  }

  /** Provides the action catalogue without the actions of plugins, which are slow to load. */
  @Provides
  @Singleton
  ActionCatalog catalog(Settings settings) {
    List<Action> actions = settings.remediation().actions();
    return new ActionCatalog(actions, () -> OrderRegistry.readOffered(settings, actions));
  }

  @Provides
  @Singleton
  ExecutionGate gate() {
    return new ExecutionGate() {
      @Override
      public Verdict judge(Request asked, Author self, Roster roster, long wallMillis) {
        return new Wait(WaitCode.WAIT_NO_AGENT.reason());
      }

      // Orders that run as root continue without an agent, so a command must not mark them as
      // interrupted.
      @Override
      public List<Job.RunAction> resumableJobs() {
        return new RootResults(Path.of("/"))
            .latestJobs().stream().filter(Job.RunAction::order).toList();
      }
    };
  }

  @Provides
  @Singleton
  Jobs jobs() {
    return new Jobs() {
      @Override
      public void start(Job job, Consumer<Function<Now, Event>> ended) {
        // An offline node runs no jobs.
      }

      @Override
      public void stop(long graceMillis) {
        // An offline node has no jobs to stop.
      }
    };
  }
}
