/** Files beside the store: the continuity record, snapshots, computed task states. */
package io.echofield.swarmkit.app.ledger;
