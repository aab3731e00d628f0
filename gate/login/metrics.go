package login

import "github.com/prometheus/client_golang/prometheus"

// signIns counts sign-in attempts by outcome.
type signIns struct{ ok, refused, failed prometheus.Counter }

func newSignIns(r prometheus.Registerer) signIns {
	all := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_login_sign_ins_total",
		Help: "Sign-ins at the login service, by outcome: ok, refused (by the identity provider or because of the user's OIDC claims), failed (see the service's log).",
	}, []string{"outcome"})
	if r != nil {
		r.MustRegister(all)
	}
	return signIns{ok: all.WithLabelValues("ok"), refused: all.WithLabelValues("refused"), failed: all.WithLabelValues("failed")}
}
