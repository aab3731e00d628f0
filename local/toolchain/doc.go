// Package toolchain fetches or builds the binaries that a local control plane runs, and stores them in the user's cache directory.
//
// A binary comes from the first source that has it: its project's release, conda-forge, or its Go module below local/tools. A prebuilt
// binary is used only if pins.txt has its checksum. A cached binary takes precedence over all sources, so a second start needs no network.
//
// The package imports only the standard library, so it runs and reports progress before Go has fetched any module.
package toolchain
