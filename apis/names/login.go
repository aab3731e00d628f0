package names

// Names that the gate and the login service share with provider-runtime.
const (
	// GateNamespace holds a cluster's gate and its routes.
	GateNamespace = "steading-gate"
	// GateCookieKey is the Secret in [GateNamespace] with which a gate signs its cookies.
	GateCookieKey = "steading-gate-cookies"
	// TicketKey is the Secret in steading-system with which tickets and tokens are signed.
	TicketKey = "steading-ticket-key"
	// SessionKey is the Secret in steading-system with which the login service encrypts its sessions.
	SessionKey = "steading-session-key"
	// GateOrigins is the ConfigMap in [GateNamespace] that lists the valid sessions and Accounts. Its name contains dots, so that it cannot
	// collide with the ConfigMap of a route.
	GateOrigins = "origins.steading.dev"
	// KeyField is the key in the [GateCookieKey], [TicketKey] and [SessionKey] Secrets. Its value is 32 random bytes.
	KeyField = "key"
	// LabelGateRoute marks the ConfigMaps that a gate reads. Its value is "true".
	LabelGateRoute = "steading.dev/gate-route"
)
