#!/bin/sh
# Makes an emulated machine the node $1, with the address $2 behind the gateway $3, and the pods' cgroup $4. The URL $5 has the kubelet.
set -eu
modprobe -a overlay veth
ip link set lo up
ip address add "$2/30" dev eth1
ip link set eth1 up
ip route add default via "$3"
mkdir -p /mnt/bin
busybox wget -qO /mnt/bin/kubelet "$5"
chmod +x /mnt/bin/kubelet
sh /mnt/cgroups.sh "$4"
run() { systemd-run --quiet -p Delegate=yes -p Restart=always -p KillMode=process "$@"; }
run --unit=containerd-node containerd --config=/mnt/containerd.toml
# Each look at the containers is dear under emulation.
# The kubelet counts a container that is slow to start as dead. It keeps two dead ones, so that the last exit code is not lost meanwhile.
run --unit=kubelet --setenv=GOGC=400 /mnt/bin/kubelet --config=/mnt/kubelet.yaml --kubeconfig=/mnt/kubelet.kubeconfig --root-dir=/var/lib/kubelet \
	--maximum-dead-containers-per-container=2 \
	--hostname-override="$1" --node-ip="$2" --housekeeping-interval=2m
