/** Delivery to Alertmanager: every agent sends every alert each minute, and a change of labels is a new alert. */
@NullMarked
package io.quorumwatch.notify.alertmanager;

import org.jspecify.annotations.NullMarked;
