// Package local runs real Kubernetes control planes on one Linux machine and needs only Go.
//
// A Plane consists of etcd, kube-apiserver, kube-controller-manager, kube-scheduler, KWOK (which simulates nodes, pods and volumes) and
// optionally Crossplane with its RBAC manager. Package toolchain fetches or builds them once into the user's cache directory. They run as
// children of the calling process and exit with it, even if it is killed.
//
// As root on Debian 12, a plane can have a real node instead of KWOK. containerd, kubelet and kube-proxy then run in their own Linux
// namespaces. CoreDNS, a volume provisioner, a network policy controller and Crossplane run as pods. The API server listens on a veth pair
// between the machine and the node instead of 127.0.0.1. Volumes are directories by default, and package blockvolumes provides
// a second StorageClass.
//
// Any number of planes may run at once. Each picks free ports and writes below one directory. Every component that is not part of
// Kubernetes runs under its own ServiceAccount, with the roles that its project ships.
//
// Package platform installs Steading on a plane. This package does not depend on Steading's components.
package local
