package io.echofield.swarmkit.feature.dashboard;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.core.node.ContinuityView;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.HttpContext;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.web.DashboardAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Guice module for the dashboard and the Prometheus metrics. */
public final class DashboardModule extends FeatureModule {
  public static final Setting<Boolean> METRICS = Setting.flag("http.metrics", true);

  /** The dashboard; empty if the agent is not running. */
  private volatile Optional<Dashboard> dashboard = Optional.empty();

  /** The log epoch of the current node. */
  private volatile long epoch;

  @Override
  protected void configure() {
    bind(DashboardModule.class).toInstance(this);
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(METRICS, DashboardAddress.SETTING);
  }

  @Override
  public Runnable serve(HttpContext http) {
    ContinuityView start =
        new NodeClient(http.driver().get()).query(node -> node.continuity(node.now().wallMillis()));
    epoch = start.epoch();
    boolean restored = start.currentBreak().isPresent();
    Dashboard opened =
        Dashboard.open(
            http, new BrowserLogins(http.dataDir(), InstantSource.system(), () -> epoch, restored));
    dashboard = Optional.of(opened);
    return opened::close;
  }

  /**
   * Provides a hook that tracks the log epoch. It can change after the start, because a node learns
   * only from its peers that its disk image was restored.
   */
  @ProvidesIntoSet
  AfterCommitHook trackEpoch() {
    return AfterCommitHook.of((node, now) -> epoch = node.epoch());
  }

  /** Returns the port for remote access; empty if remote access is disabled. */
  public Optional<Integer> remotePort() {
    return dashboard.flatMap(Dashboard::remotePort);
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node) {
    CallSignature link =
        CallSignature.of("page.link", Argument.flag("renew"))
            .mutatingIdempotently("show or renew the link to the dashboard");
    CallSignature login =
        CallSignature.of("page.login", Argument.text("name")).mutating("make a login link");
    CallSignature logout =
        CallSignature.of("page.logout", Argument.text("which")).mutating("end the login");
    String url = node.setting(DashboardAddress.SETTING);
    return new Feature() {
      @Override
      public List<Call> calls() {
        return List.of(
            Call.of(link, given -> requireDashboard().link(node.name(), url, given.flag("renew"))),
            Call.of(login, given -> requireDashboard().login(node.name(), url, given.text("name"))),
            Call.of(CallSignature.of("page.logins"), given -> requireDashboard().logins()),
            Call.of(
                logout,
                given ->
                    Documents.of("page.logout")
                        .with(
                            "ended",
                            requireDashboard().revokeLogins(Optional.of(given.text("which"))))));
      }
    };
  }

  private Dashboard requireDashboard() {
    return dashboard.orElseThrow(
        () -> new CallRefusal(Exit.UNAVAILABLE, "no agent is running here", "echofield agent run"));
  }
}
