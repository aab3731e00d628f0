#!/bin/sh
# Makes the parent cgroup $1 of a node's pods on cgroup v2. The kubelet refuses one that lacks a controller, and systemd hands down only
# those that its own units use.
set -eu
cd /sys/fs/cgroup
# In a container this is not the kernel's root. There it can hand controllers down only while no process is in it.
if [ -e cgroup.type ]; then
  mkdir -p init
  for pid in $(cat cgroup.procs); do echo "$pid" 2>/dev/null >init/cgroup.procs || true; done # It may have ended.
fi
for controller in $(cat cgroup.controllers); do
  case $controller in cpu | cpuset | hugetlb | io | memory | pids) echo "+$controller" >cgroup.subtree_control ;; esac
done
mkdir -p "$1"
