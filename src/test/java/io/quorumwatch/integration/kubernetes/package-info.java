/** Tests of the Helm chart and the kubeadm example. They run an API server, but no pod. */
@NullMarked
package io.quorumwatch.integration.kubernetes;

import org.jspecify.annotations.NullMarked;
