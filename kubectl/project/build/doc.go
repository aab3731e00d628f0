// Package build builds images with the caller's builder in the cluster or with the local docker, and tags them with a hash of their
// content.
//
// An image whose tag exists in the registry is not built again. An Environment claim refers to the image by its digest. Therefore a file
// change that produces the same image from docker's cache restarts no pod, and no node runs an earlier image with the same tag.
//
// Unlike docker compose, this package pushes every image. A build therefore does not get the credentials that git does not track, unless
// .dockerignore has an exception for them.
//
// A builder is an Environment with spec.builder, so it needs no rules of its own for quota, classes, networks, idleness or usage. Admission
// fills in the builder's remaining settings from the Tenant, and providers/runtime/stackpods generates its pod. This package copies the build
// contexts to the pod with file sync, and agent/builder runs buildctl next to BuildKit, so none of Steading's binaries imports BuildKit's
// client.
//
// Every user who may build can exec into the builder's pod, so the pod does not hold the push credential. Instead, providers/runtime/access
// reads the finished image through an exec, and pushes it to a repository that it derives from the claim's spec.person and
// spec.builder.scope.
package build
