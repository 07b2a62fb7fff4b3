/**
 * Transfers logs, output and files outside the ledger. Each transfer is a task; its reader requests
 * the bytes from its source.
 */
package io.echofield.swarmkit.feature.transfer;
