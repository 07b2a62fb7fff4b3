package io.echofield.swarmkit.app.settings.stored;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.carry.InboxStore;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Stores the list of inbox folders in the node's {@link StoredSettings}. */
public final class StoredInboxes implements InboxStore {
  private final Supplier<Settings> settings;

  public StoredInboxes(Supplier<Settings> settings) {
    this.settings = settings;
  }

  @Override
  public SortedMap<LinkName, Path> all() {
    return RefusalMapper.runForCall(() -> StoredSettings.read(folders()).inboxes(settings.get()));
  }

  @Override
  public void add(Path folder) {
    try {
      StoredSettings updated = StoredSettings.read(folders()).withInbox(folder);
      if (updated.inboxes().size() > Bounds.LINKS_MAX) {
        throw new CallRefusal(
            Exit.USAGE, "there are too many inboxes", "echofield link remove NAME");
      }
      updated.write(folders());
    } catch (AgentException e) {
      throw RefusalMapper.toCallRefusal(e);
    }
  }

  private NodeFolders folders() {
    return new NodeFolders(settings.get().dataDir());
  }
}
