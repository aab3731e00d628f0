package login

import "github.com/prometheus/client_golang/prometheus"

// signIns counts sign-in attempts by outcome.
type signIns struct{ ok, refused, failed prometheus.Counter }

func newSignIns(r prometheus.Registerer) signIns {
	all := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_login_sign_ins_total",
		Help: "Sign-ins at the login by outcome: ok, refused by the identity provider or for the user's claims, failed for a cause in the login's log.",
	}, []string{"outcome"})
	if r != nil {
		r.MustRegister(all)
	}
	return signIns{ok: all.WithLabelValues("ok"), refused: all.WithLabelValues("refused"), failed: all.WithLabelValues("failed")}
}
