package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.Sources;
import java.util.List;
import java.util.Optional;

/** The answer of {@code file.list}, with the newest transfer first. */
public record FileList(
    List<TransferRow> transfers,
    List<SourceRow> sources,
    Optional<Sources.Disk> collected,
    Optional<VanLoad> carrying) {}
