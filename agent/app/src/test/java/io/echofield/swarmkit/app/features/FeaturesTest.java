package io.echofield.swarmkit.app.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each feature must bring; a new one is checked without a change here. */
class FeaturesTest {
  private static final JavaClasses FEATURES =
      new ClassFileImporter()
          .importUrl(Feature.class.getProtectionDomain().getCodeSource().getLocation());

  private static Stream<Class<?>> implementing(Class<?> type) {
    return FEATURES.stream()
        .filter(one -> one.isAssignableTo(type) && !one.isEquivalentTo(type))
        .map(JavaClass::reflect);
  }

  @Test
  void everyModuleIsListedOnce() {
    assertThat(Features.modules().stream().<Class<?>>map(Object::getClass))
        .filteredOn(type -> type != LinkFeatureModule.class)
        .containsExactlyInAnyOrderElementsOf(implementing(FeatureModule.class).toList());
  }

  @Test
  void everySettingIsDeclaredOnceAndReadsItsOwnDefault() {
    assertThat(Features.settings().map(Setting::name)).isNotEmpty().doesNotHaveDuplicates();
    Features.settings().forEach(FeaturesTest::assertReadsItsDefault);
  }

  private static <T> void assertReadsItsDefault(Setting<T> setting) {
    if (setting instanceof Setting.Single<T> single) {
      assertThat(single.parser().apply(single.formatter().apply(single.byDefault())))
          .as(setting.name())
          .isEqualTo(new Decoded.Accepted<>(setting.byDefault()));
    }
  }

  @Test
  @Needs.Time
  @Gate
  void everyProblemHasAUniqueCodeAndItsMessageBesideIt() throws IOException {
    List<String> all = new ArrayList<>(codes(ProblemCode.class));
    List<Class<?>> enums = implementing(ProblemKind.class).toList();

    assertThat(enums).isNotEmpty();
    for (Class<?> kinds : enums) {
      Properties texts = new Properties();
      try (InputStream in = kinds.getResourceAsStream("problems.properties")) {
        assertThat(in).as("problems.properties beside %s", kinds).isNotNull();
        texts.load(in);
      }
      assertThat(texts.stringPropertyNames())
          .containsAll(codes(kinds))
          .allMatch(key -> codes(kinds).contains(key.replaceFirst("[.].*", "")));
      all.addAll(codes(kinds));
    }
    assertThat(all).doesNotHaveDuplicates();
  }

  private static List<String> codes(Class<?> kinds) {
    return Stream.of(kinds.getEnumConstants()).map(kind -> ((ProblemKind) kind).word()).toList();
  }

  @Test
  void theSettingsOfFeaturesComeFromTheFile(@TempDir Path folder) throws Exception {
    Settings settings = new SettingsFixture(folder).settings("notices: {silent_after: 2m}");

    assertThat(settings.features())
        .isEqualTo(SettingValues.DEFAULTS.with(AlertsModule.SILENT_AFTER, 120_000L));
    assertThat(Stream.concat(SettingKey.values().stream(), SettingKey.structured().stream()))
        .extracting(SettingKey::name)
        .containsAll(Features.settings().map(Setting::name).toList())
        .doesNotHaveDuplicates();
  }
}
