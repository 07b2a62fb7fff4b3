package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.data.delivery.SourceRow;
import java.util.List;
import java.util.Optional;

/** The answer of {@code file.list}, with the newest transfer first. */
public record FileList(
    List<TransferRow> transfers, List<SourceRow> sources, Optional<VanLoad> carrying) {}
