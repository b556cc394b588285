/** Delivery to chat, mail and webhooks, which get each piece of news once, and the formats of their messages. */
@NullMarked
package io.quorumwatch.notify.message;

import org.jspecify.annotations.NullMarked;
