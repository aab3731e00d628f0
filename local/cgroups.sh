#!/bin/sh
# Creates $1, the parent cgroup of a node's pods, on cgroup v2. The kubelet rejects a cgroup with a missing controller, and systemd
# delegates only the controllers that its own units use.
set -eu
cd /sys/fs/cgroup
# In a container, this is not the kernel's root cgroup, so it can delegate controllers only while it contains no process.
if [ -e cgroup.type ]; then
  mkdir -p init
  for pid in $(cat cgroup.procs); do echo "$pid" 2>/dev/null >init/cgroup.procs || true; done # The process may have exited.
fi
for controller in $(cat cgroup.controllers); do
  case $controller in cpu | cpuset | hugetlb | io | memory | pids) echo "+$controller" >cgroup.subtree_control ;; esac
done
mkdir -p "$1"
