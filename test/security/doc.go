// Package security contains the end-to-end tests of tenant isolation, least privilege, and secret leaks. test/shared and test/exclusive run
// them. Its own unit tests need no platform.
package security
