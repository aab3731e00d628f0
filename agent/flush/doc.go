// Package flush writes files to their disk, so that a record of success never survives a power failure without the data that it describes.
//
// syncfs is the fastest way to flush many files. However, environments often share a file system, and syncfs also waits for the writes of
// all other environments. While those have much unwritten data, this package therefore flushes the changed files one by one.
package flush
