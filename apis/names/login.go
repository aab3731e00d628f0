package names

// Names that the gate and the login share with provider-runtime.
const (
	// GateNamespace holds a cluster's gate and its routes.
	GateNamespace = "steading-gate"
	// GateCookieKey is the Secret in [GateNamespace] with which a gate signs its cookies.
	GateCookieKey = "steading-gate-cookies"
	// TicketKey is the Secret in steading-system with which tickets and tokens are signed.
	TicketKey = "steading-ticket-key"
	// KeyField is the entry of both Secrets. It has 32 random bytes.
	KeyField = "key"
	// LabelGateRoute marks the ConfigMaps that a gate reads. Its value is "true".
	LabelGateRoute = "steading.dev/gate-route"
)
