package io.echofield.swarmkit.app.plugins;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.app.node.LocalChecks;
import io.echofield.swarmkit.app.settings.explain.RuleSentences;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node keeps running whatever jars somebody put beside it. */
@Needs.Nothing
class PluginsIT {
  @TempDir Path folder;

  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

  /** Adds a check called flow. */
  public static class Flow extends AbstractModule implements SwarmPlugin {
    @Override
    public Module module() {
      return this;
    }

    @Override
    protected void configure() {
      HealthCheck check = deadline -> List.of(new Reading("flow_lpm", 42_500, HealthState.OK));
      checks().addBinding("flow").toInstance(check);
    }

    MapBinder<String, HealthCheck> checks() {
      return MapBinder.newMapBinder(binder(), String.class, HealthCheck.class);
    }
  }

  /** Another one with a check of this name. */
  public static final class Twin extends Flow {
    @Override
    protected void configure() {
      checks().addBinding("flow").toInstance(deadline -> List.of());
    }
  }

  /** Was compiled for another version of the agent. */
  public static final class Old extends Flow {
    @Override
    public Module module() {
      throw new NoSuchMethodError("Reading.of");
    }
  }

  /** Its device is not there. */
  public static final class Unplugged extends Flow {
    @Override
    protected void configure() {
      checks()
          .addBinding("meter")
          .toProvider(() -> {
            throw new IllegalStateException("no /dev/ttyUSB7");
          });
    }
  }

  /** Has an action that the configuration has too. */
  public static final class Namesake implements SwarmPlugin {
    @Override
    public Module module() {
      return binder -> {};
    }

    @Override
    public List<Action> actions() {
      return List.of(Action.of("notify", "notify", RiskClass.R0, Map.of(), List.of()));
    }
  }

  @BeforeEach
  void addJars() throws IOException {
    List<URL> jars = new ArrayList<>();
    jars.add(jar("a-flow.jar", Flow.class.getName()));
    jars.add(jar("b-twin.jar", Twin.class.getName()));
    jars.add(jar("c-old.jar", Old.class.getName()));
    jars.add(jar("d-gone.jar", "com.example.Gone"));
    jars.add(jar("e-unplugged.jar", Unplugged.class.getName()));
    jars.add(jar("f-namesake.jar", Namesake.class.getName()));
    Files.writeString(folder.resolve("g-cut.jar"), "PK");
    System.setProperty(Plugins.FOLDER_PROPERTY, folder.toString());
    Thread.currentThread()
        .setContextClassLoader(new URLClassLoader(jars.toArray(URL[]::new), usual));
  }

  @AfterEach
  void removeJars() {
    System.clearProperty(Plugins.FOLDER_PROPERTY);
    Thread.currentThread().setContextClassLoader(usual);
  }

  private URL jar(String name, String provider) throws IOException {
    Path file = folder.resolve(name);
    try (OutputStream out = Files.newOutputStream(file);
        JarOutputStream jar = new JarOutputStream(out)) {
      jar.putNextEntry(new JarEntry("META-INF/services/" + SwarmPlugin.class.getName()));
      jar.write(("# comment\n" + provider + " # another\n").getBytes(StandardCharsets.UTF_8));
    }
    return file.toUri().toURL();
  }

  @Test
  void aNodeRunsWithoutThePluginsThatAreBroken() throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("rules.yaml"),
            "remediation: {rules: [{when: flow_lpm > 40, do: action-of-gone}]}");
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, config.toString())
            .with(Flag.NODE_ID, "pump-1")
            .with(Flag.DATA_DIR, folder.resolve("data").toString());
    Settings settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    try (Agent agent = Agent.start(settings)) {
      await().until(() -> readings(agent).contains("flow_lpm"));
      assertThat(readings(agent)).contains("probe_depth_m", "plugin_jars_check_failed");
      assertThat(agent.api().call("health.show", Map.of()).rows("readings").toString())
          .contains("b-twin.jar is left out: duplicate check or handler \"flow\"")
          .contains("c-old.jar is left out: NoSuchMethodError: Reading.of")
          .contains("d-gone.jar is left out: it has no class com.example.Gone")
          .contains("e-unplugged.jar is left out: ", "no /dev/ttyUSB7")
          .contains("f-namesake.jar is left out: action notify already exists")
          .contains("g-cut.jar is left out: ZipException")
          .doesNotContain("a-flow.jar");
    }
    assertThat(new RuleSentences(settings).rules().get(0).warnings().toString())
        .contains("no action `action-of-gone`", "d-gone.jar is left out");
  }

  @Test
  void aHealthCheckWithoutAnAgentIncludesPluginReadings() throws Exception {
    Settings settings =
        new SettingsLoader(Surroundings.ofThisProcess())
            .load(AgentFlags.none().with(Flag.DATA_DIR, folder.resolve("data").toString()))
            .orElseThrow();
    SortedMap<String, HealthCheck> checks = LocalChecks.all(folder, settings);
    assertThat(checks).containsKeys("disk", "flow", "probe", "plugin jars");
    assertThat(checks.get("flow").run(System.nanoTime()))
        .containsExactly(new Reading("flow_lpm", 42_500, HealthState.OK));
  }

  private static List<String> readings(Agent agent) {
    return agent.api().call("health.show", Map.of()).rows("readings").stream()
        .map(reading -> reading.get("name").toString())
        .toList();
  }
}
