// Package crossplane looks at Steading as Crossplane does. Its tests need no platform: Crossplane's command line tool renders the
// compositions and validates every example, and Crossplane's engine composes what the function desires. Its stories trace a claim,
// wrap an Environment in a claim of an operator, and take definitions back under running environments, as an upgrade in the wrong order does.
package crossplane
