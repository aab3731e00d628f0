package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ReportSettings say where the platform's daily report goes.
type ReportSettings struct {
	// URL that the report is posted to. A redirect is not followed.
	// +kubebuilder:validation:MaxLength=500
	// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https://[^/@?#]+([/?].*)?$')",message="write https://host/path, without a user or a password"
	URL string `json:"url"`

	// CABundle has the PEM certificates that the receiver's is checked with. Default: the public authorities.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	CABundle string `json:"caBundle,omitempty"`
}

// ReportStatus is the last report, and what became of it.
type ReportStatus struct {
	// Attempt is the last attempt to send a report.
	Attempt ReportAttempt `json:"attempt"`
	// Sent is the last report that was posted.
	// +optional
	Sent *SentReport `json:"sent,omitempty"`
}

// A ReportAttempt is one attempt to send a report.
type ReportAttempt struct {
	// URL that it was for.
	URL string `json:"url"`
	// At is when it began.
	At metav1.Time `json:"at"`
	// Outcome is sending, accepted, failed (refused or not delivered) or not-sent (there was no report to send).
	Outcome ReportOutcome `json:"outcome"`
	// HTTPStatus of the answer, if there was one.
	// +optional
	HTTPStatus int `json:"httpStatus,omitempty"`
	// Error says why it was not accepted.
	// +optional
	Error string `json:"error,omitempty"`
	// Failures counts the attempts in a row that were not accepted.
	// +optional
	Failures int `json:"failures,omitempty"`
	// NextAt is when the next attempt is due.
	NextAt metav1.Time `json:"nextAt"`
}

// ReportOutcome is what became of a report.
type ReportOutcome string

// Outcomes of an attempt.
const (
	ReportSending  ReportOutcome = "sending"
	ReportAccepted ReportOutcome = "accepted"
	ReportFailed   ReportOutcome = "failed"
	ReportNotSent  ReportOutcome = "not-sent"
)

// A SentReport is a request as it was posted.
type SentReport struct {
	// Sequence number of the report.
	Sequence int64 `json:"sequence"`
	// Body of the request, byte for byte.
	Body string `json:"body"`
	// Signature is the header X-Steading-Signature.
	Signature string `json:"signature"`
	// KeyID is the header X-Steading-Key-Id.
	KeyID string `json:"keyId"`
}
