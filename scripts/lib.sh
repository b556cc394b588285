# shellcheck shell=sh
# Shared by the commands beside it; read with ".", never run. Sets `home`, and needs nothing but a POSIX shell.

home=$(CDPATH='' cd -- "$(dirname -- "$(readlink -f -- "$0")")/.." && pwd)

say() {
  printf '%s: %s\n' "$(basename -- "$0")" "$*" >&2
}

fail() {
  say "$@"
  exit 1
}

# The programs that the quick tests need, each with its Debian package.
quick_programs='etcd:etcd-server etcdctl:etcd-client'

# The programs that tests run against, each with Debian's package of it.
# shellcheck disable=SC2034 # read by others
test_programs="$quick_programs prometheus:prometheus promtool:prometheus logrotate:logrotate
  prometheus-alertmanager:prometheus-alertmanager amtool:prometheus-alertmanager
  systemd-journal-remote:systemd-journal-remote systemd-journal-gatewayd:systemd-journal-remote
  journalctl:systemd systemd-socket-activate:systemd shellcheck:shellcheck pgbouncer:pgbouncer haproxy:haproxy
  nginx:nginx"

# Those that come from npm, each with the package that holds the program itself for this kind of machine.
# shellcheck disable=SC2034 # read by others
npm_programs="anvil:@foundry-rs/anvil-$(uname -s | tr 'A-Z' 'a-z')-$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')@1.7.1"

# The programs that come from conda-forge, each with its package.
# shellcheck disable=SC2034 # read by others
conda_programs='helm:kubernetes-helm kubectl:kubernetes-client kube-apiserver:kubernetes-server'

# The servers that "fetch-servers --all" adds. Those named -lab are shared with the fault lab.
# shellcheck disable=SC2034 # read by others
server_programs='vault-lab nomad-lab consul-1.7 zookeeper-lab patroni-lab postgres etcd-3.5 smtp-lab'

# The Java that runs everything: JAVA_HOME's where it is set, so that Maven and the jar agree.
java_command() {
  if [ -n "${JAVA_HOME:-}" ]; then
    [ -x "$JAVA_HOME/bin/java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it"
    printf '%s\n' "$JAVA_HOME/bin/java"
  else
    command -v java || fail "no java found: install a JDK of version 17 or newer, or set JAVA_HOME"
  fi
}

# A JDK's own file says its update, such as 17.0.15; asking the program would cost every start a tenth of a second.
java_update_of() {
  sed -n 's/^JAVA_VERSION="\([0-9.]*\).*/\1/p' "$1/release" 2>/dev/null
}

java_version_of() {
  java_update_of "$1" | cut -d . -f 1
}

java_home_of() {
  dirname -- "$(dirname -- "$(readlink -f -- "$1")")"
}

# An installed Maven saves a download; one older than 3.8 is too old for the plugins, and the wrapper fetches its own.
# maven_prefix is an optional command that starts it.
maven() {
  if mvn -v 2>/dev/null | sed -n '1s/.*Maven \([0-9]*\)\.\([0-9]*\).*/\1 \2/p' | {
    read -r major minor && { [ "$major" -gt 3 ] || { [ "$major" -eq 3 ] && [ "$minor" -ge 8 ]; }; }
  }; then
    ${maven_prefix:-} mvn --batch-mode --no-transfer-progress --file "$home/pom.xml" "$@"
  else
    ${maven_prefix:-} sh "$home/mvnw" --batch-mode --no-transfer-progress --file "$home/pom.xml" "$@"
  fi
}
