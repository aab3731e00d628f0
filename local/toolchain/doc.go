// Package toolchain gets the programs that a local control plane runs, and keeps them in the user's cache folder.
//
// A program comes from the first source that has it: its project's release, conda-forge, or its Go module below
// local/tools. A prebuilt program is taken only if pins.txt has its checksum. A cached program comes before all sources, so
// a second start needs no network.
//
// The package imports the standard library alone. It runs, and reports progress, before Go has fetched any module.
package toolchain
