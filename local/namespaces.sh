#!/bin/sh
# Holds the mount, network and PID namespaces of a real node. When this process exits for any reason, the kernel removes them
# with all their containers, mounts, IP addresses and packet filter rules. Those of the host are not changed.
#
#   namespaces.sh FOLDER LINK HOST NODE ALL PODS
#
# FOLDER is the node's data directory, which is mounted at /mnt in the node to keep paths short. LINK is the host's interface
# to the node. HOST and NODE are the IP addresses of the two ends of that link. ALL is the network that contains both
# addresses, the pods and the services. PODS is the pod network.
set -eu

if [ "$1" != inside ]; then
  rm -f "$1/up"
  echo $$ >"$1/pid" # exec keeps the PID, which other processes use to find the namespaces.
  exec 3</proc/self/ns/net
  exec unshare --mount --net --pid --fork --kill-child --mount-proc -- sh "$0" inside "$@"
fi
shift
folder=$1 link=$2 host=$3 node=$4 all=$5 pods=$6

# The kubelet exits if a line of /proc/mounts has more than six fields. Under WSL, Docker Desktop mounts /Docker/host with a space in its
# options (kubernetes/kubernetes#135554). The mounts are still private here, so the host keeps its own.
mounts=$(cat /proc/mounts)
printf '%s\n' "$mounts" | while read -r _ target _ _ _ _ more; do
  [ -z "$more" ] || umount --lazy "$(printf %b "$target")"
done

# Later mounts on the node propagate to containers, but not to the host.
mount --make-rshared /
mount --bind "$folder" /mnt
for d in /run /var/lib /var/log; do mount -t tmpfs -o mode=755 tmpfs "$d"; done
mkdir -p /run/lock
# The kubelet sets these for the whole host, so it is given a copy to write to.
for f in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
  copy=/run/sys-$(echo "$f" | tr / -)
  cat "/proc/sys/$f" >"$copy"
  mount --bind "$copy" "/proc/sys/$f"
done

# The link to the host. Only an uplink adds a default route. See uplink.go.
machine() { nsenter --net=/proc/self/fd/3 -- "$@"; }
ip link set lo up
machine ip link delete "$link" 2>/dev/null || true # Left over from a previous run.
ip link add eth0 type veth peer name "$link" netns /proc/self/fd/3
ip address add "$node/30" dev eth0
ip link set eth0 up
machine ip address add "$host/30" dev "$link"
machine ip link set "$link" up
machine ip route add "$all" via "$node"
ip route add "$all" via "$host"
# Connections to a deleted pod fail immediately instead of looping. Existing pods have their own routes.
ip route add unreachable "$pods"
echo 1 >/proc/sys/net/ipv4/ip_forward

# kube-network-policies evaluates the first packet of each connection, also for pods without policies. These rules replace
# its own (pkg/networkpolicy/controller.go, v0.8.0): they never change, and work on a kernel whose nftables cannot queue. Packets are
# accepted until kube-network-policies listens.
judge() { iptables -w -t mangle -A POSTROUTING "$@"; }
if judge -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT &&
  judge -m owner --uid-owner 0 -j ACCEPT &&
  judge -s "$pods" -j NFQUEUE --queue-num 98 --queue-bypass &&
  judge -d "$pods" -j NFQUEUE --queue-num 98 --queue-bypass; then
  rm -f /mnt/no-nfqueue
else
  touch /mnt/no-nfqueue # The node runs without network policies. See addons.go.
fi

exec 3<&-
echo up >/mnt/up
# As PID 1, this process adopts orphaned processes and reaps them.
trap 'exit 0' TERM
while :; do
  sleep 86400 &
  wait $! || true
done
