// Package build builds images with the caller's builder in the cluster or with the local docker, and tags them with a hash of their
// content.
//
// A tag that exists in the registry is not built again. A claim refers to the image by its digest. Therefore a change that docker's cache
// finds irrelevant restarts nothing, and no node runs an earlier image with the same tag.
//
// A builder is an Environment with spec.builder, so it needs no rules of its own for quota, classes, networks, idleness or usage. Admission
// completes its request from the Tenant, and providers/runtime/stack builds its pod. This package mirrors the build contexts with file
// sync, and agent/builder runs buildctl next to BuildKit, so none of Steading's binaries imports BuildKit's client.
//
// Every user who may build can exec into the builder's pod, so the pod does not hold the push credential. Instead, providers/runtime/access
// reads the finished image through an exec, and pushes it to a repository that it derives from the claim's person and scope.
package build
