// Package stackpods builds the pods of an environment's containers, which the runtime chart deploys. It does no I/O.
//
// The runtime and each service are a Deployment with one pod, and all pods share one node and the home volume. In a full start, a pod
// installs the agent, runs it to populate the volumes, and then runs the command. The first two steps share a container if a service takes
// no files from its image, and package skipinit skips them if nothing has changed. A service waits for its dependencies in its main
// container if it can, and otherwise in an init container. For a one-off service (once: true), the command is the last init container, and
// the pod idles afterwards, so that ready means completed.
//
// The runtime and the services form one list, which Containers in apis/v1alpha1 returns. Package imageconfig supplies each image's volumes
// and command, agent/imagevolumes defines the layout of the home volume, and agent/service enforces the start order. Services belong to the
// runtime's Helm release, so a change is rolled back as a whole, and operators configure only one chart.
//
// Package helm adapts the rendered pods to their cluster. It adds the selector for Linux nodes, and relaxes the anti-affinity if necessary.
//
// Restarting one service changes an annotation of its pod template. Owners cannot create pods, and the quota does not allow for an extra
// one. To run a command in a failing service, the plugin therefore uses an annotation to make the agent delay the service's command, and
// then execs into that container.
//
// Hostnames resolve through headless Services, so that every port is reachable. A pod that must see a new IP address is replaced.
package stackpods
