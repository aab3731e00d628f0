package oci

import (
	"errors"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// Values of the metric label "operation".
const (
	operationResolve = "resolve"
	operationPull    = "pull"
	operationProbe   = "probe"
)

var requests = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "steading_registry_operations_total",
	Help: "Requests to OCI registries, by outcome (ok, missing, HTTP status class, error).",
}, []string{"operation", "outcome"})

func init() { metrics.Registry.MustRegister(requests) }

func observe(operation string, err error) {
	requests.WithLabelValues(operation, outcomeOf(err)).Inc()
}

// outcomeOf returns the metric label "outcome".
func outcomeOf(err error) string {
	status := statusOf(err)
	switch {
	case err == nil:
		return "ok"
	case errors.Is(err, ErrAbsent):
		return "missing"
	case status != 0:
		return strconv.Itoa(status/100) + "xx"
	default:
		return "error"
	}
}
