/** Puts the reports, data and receipts of a delivery on vans and drives. */
package io.echofield.swarmkit.data.delivery.carried;
