// Package legacychart keeps the pods of the runtime charts 0.8.0 to 0.10.0 unchanged, so that an upgrade does not restart them. It also
// supports Releases that specify their own values.
//
// An environment keeps its chart until its next stop or change. Until then, every deployment must pass that chart the same values as its
// release of Steading did. A change in package stackpods that affects every pod must therefore be switched off here. The golden files
// contain the released values, and never change.
package legacychart
