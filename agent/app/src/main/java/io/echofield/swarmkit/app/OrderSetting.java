package io.echofield.swarmkit.app;

import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import java.nio.file.Path;
import java.util.List;

/**
 * The {@link Orders} that the local configuration file accepts.
 *
 * @param accepted the value of {@code accept.orders}
 * @param actions the accepted actions among {@code restart}, {@code reboot} and shared scripts
 * @param installed whether the configuration file is in {@code /etc/echofield}
 */
public record OrderSetting(boolean accepted, List<Action> actions, boolean installed) {
  /** The default: only the scripts in the data folder are accepted. */
  public static final OrderSetting USUAL = new OrderSetting(false, List.of(), false);

  public OrderSetting {
    actions = List.copyOf(actions);
  }

  /** Returns the scripts folder of the node with this data folder. */
  public Path scripts(Path dataDir) {
    Path system = Path.of(Orders.FOLDER);
    return installed ? system : dataDir.resolve(system.getFileName());
  }
}
