// Package oci pulls charts and probes images in OCI registries.
//
// Registries are untrusted. Plain HTTP is allowed only for hosts that the operator lists. A credential is sent only to its registry
// and that registry's token service. Responses are limited in size and time, and pulled content is verified against its digest.
package oci
