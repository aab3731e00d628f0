// Package servers tests the recipes against real database servers and a real S3 server. Run the tests with `make test-recipes`, as root on
// Debian 12.
package servers
