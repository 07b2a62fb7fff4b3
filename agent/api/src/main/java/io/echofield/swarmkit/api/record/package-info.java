/**
 * Replicated records: values that features store in the ledger, as finished tasks. A feature
 * declares a {@code RecordType}, and reads and writes it with {@code Records}.
 */
package io.echofield.swarmkit.api.record;
