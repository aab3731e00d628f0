// Package usage records one event per transition of an environment. The events outlive the environment.
//
// Package podmetrics samples the clusters, and package days adds events and samples to UsageDays, using the arithmetic of apis/usage. A
// UsageDay is written only when something changes or is sampled. Owners cannot list objects in steading-system, so the UsageDays are copied
// to their tenant's namespace. provider-engine creates the samples for machines, but cannot write a UsageDay.
package usage
