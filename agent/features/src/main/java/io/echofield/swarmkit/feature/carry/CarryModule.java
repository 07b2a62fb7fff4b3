package io.echofield.swarmkit.feature.carry;

import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.TransferServices;
import io.echofield.swarmkit.feature.carry.parcel.ParcelSealer;
import io.echofield.swarmkit.feature.carry.van.CarryLimit;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.setting.Setting;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;

/** Carries the ledger in bundle files, and other data in parcels on vans and USB drives. */
public final class CarryModule extends FeatureModule {
  /**
   * Has one item if the machine accepts {@code carry}. It is parsed together with the other {@code
   * accept} keys.
   */
  public static final Setting<List<CarryLimit>> LIMIT = new Setting.Derived<>("accept.carry");

  /**
   * Whether the machine accepts {@code drives}. It is parsed with the other {@code accept} keys.
   */
  public static final Setting<Boolean> DRIVES = Setting.flag("accept.drives", false);

  @Provides
  @Singleton
  ParcelFeature parcels(
      FeatureContext node,
      TransferServices transfers,
      Provider<Set<Cargo>> cargoes,
      CarryKeys keys,
      Sealing.Keys sealKeys,
      Sealing.Declared declarations) {
    return new ParcelFeature(
        node,
        transfers,
        cargoes::get,
        keys,
        () -> new ParcelSealer(node.swarmId(), sealKeys, declarations),
        node.setting(LIMIT).stream().findFirst());
  }

  @Provides
  Carriers carriers(ParcelFeature parcels) {
    return parcels;
  }

  @ProvidesIntoSet
  Feature carryParcels(ParcelFeature parcels) {
    return parcels;
  }

  @ProvidesIntoSet
  AfterCommitHook followPlace(ParcelFeature parcels) {
    return parcels;
  }

  @Provides
  @Singleton
  DriveFailure driveFailure(FeatureContext node) {
    return new DriveFailure(
        node.name(),
        node.dataDir(),
        () -> new Now(System.currentTimeMillis(), LinkThread.monoMillis()));
  }

  @ProvidesIntoSet
  ExecutionHook addReading(DriveFailure failure) {
    return failure;
  }

  @ProvidesIntoSet
  Feature feature(
      FeatureContext node,
      InboxStore store,
      CarryKeys keys,
      ParcelFeature parcels,
      DriveFailure failure) {
    return new CarryFeature(node, store, keys, parcels, failure);
  }
}
