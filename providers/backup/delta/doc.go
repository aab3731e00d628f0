// Package delta stores a stream as its differences from an earlier stream, the base.
//
// [Sign] cuts the base into content-defined chunks, and records a hash of each. [Encode] needs only that signature, and writes a delta in
// librsync's format, which "rdiff patch" can apply. [Patch] applies a delta without random access to the base, because a base is a
// compressed and encrypted object in a bucket. Encode therefore copies from the base mostly in ascending order.
//
// The hashes of chunks are short and not cryptographic. A collision cannot go unnoticed, because Encode returns the SHA-256 of its input,
// and Patch fails unless its output has that digest.
package delta
