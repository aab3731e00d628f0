// Package release installs Steading on a real node from the files of make release alone, as an operator without a clone does.
package release
