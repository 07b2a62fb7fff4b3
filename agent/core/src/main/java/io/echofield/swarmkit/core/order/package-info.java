/** The tasks of features that the core treats specially: transfers, commands and groups. */
package io.echofield.swarmkit.core.order;
