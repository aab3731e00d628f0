#!/bin/sh
# Tries the first steps of starting a node, and prints the reason if one fails.
#
#   probe.sh FOLDER LINK HOST NODE PORT
#
# FOLDER is where the node would keep its data. LINK, HOST and NODE are as in namespaces.sh. A server on this machine listens on PORT.
set -eu
fail() {
  echo "$1"
  exit 1
}
test "$(stat -f -c %T "$1")" != overlayfs || fail "$1 is on overlayfs, where containerd cannot keep images; XDG_CACHE_HOME selects another directory"
test -c /dev/net/tun || fail "there is no /dev/net/tun"
test -w /sys/fs/cgroup/cgroup.procs || test -w /sys/fs/cgroup/memory/cgroup.procs || fail "cgroups are read-only"
denied=$(unshare --mount --net --pid --fork --mount-proc true 2>&1) || fail "root cannot create namespaces: $denied"

# A machine without ip is a minimal container, which has no firewall.
command -v ip >/dev/null || exit 0
exec 3</proc/self/ns/net
# shellcheck disable=SC2016 # The inner shell expands the variables.
exec unshare --net bash -euc '
link=$1 host=$2 node=$3 port=$4
machine() { nsenter --net=/proc/self/fd/3 -- "$@"; }
machine ip link delete "$link" 2>/dev/null || true # Left over from a previous run.
ip link add eth0 type veth peer name "$link" netns /proc/self/fd/3
trap "ip link delete eth0" EXIT
ip address add "$node/30" dev eth0
ip link set eth0 up
machine ip address add "$host/30" dev "$link"
machine ip link set "$link" up
timeout 10 bash -c ": </dev/tcp/$host/$port" 2>/dev/null && exit
echo "a firewall blocks connections from the node to this machine; for ufw, \`sudo ufw allow in on $link\` permits them"
exit 1' bash "$2" "$3" "$4" "$5"
