/** What a feature gives to vans and drives, and what it learns about them. */
package io.echofield.swarmkit.data.cargo;
