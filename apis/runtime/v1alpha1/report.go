package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ReportSettings specify where the platform's daily report is sent.
type ReportSettings struct {
	// URL that the report is posted to. A redirect is not followed.
	// +kubebuilder:validation:MaxLength=500
	// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https://[^/@?#]+([/?].*)?$')",message="write https://host/path, without a user or a password"
	URL string `json:"url"`

	// CABundle contains the PEM certificates that verify the receiver's certificate. Default: the public certificate authorities.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	CABundle string `json:"caBundle,omitempty"`
}

// ReportStatus is the last report and its outcome.
type ReportStatus struct {
	// Attempt is the last attempt to send a report.
	Attempt ReportAttempt `json:"attempt"`
	// Sent is the last report that was posted.
	// +optional
	Sent *SentReport `json:"sent,omitempty"`
}

// A ReportAttempt is one attempt to send a report.
type ReportAttempt struct {
	// URL to which the report was sent.
	URL string `json:"url"`
	// At is when the attempt began.
	At metav1.Time `json:"at"`
	// Outcome is sending, accepted, failed (refused or not delivered) or not-sent (there was no report to send).
	Outcome ReportOutcome `json:"outcome"`
	// HTTPStatus of the response, if there was one.
	// +optional
	HTTPStatus int `json:"httpStatus,omitempty"`
	// Error explains why the report was not accepted.
	// +optional
	Error string `json:"error,omitempty"`
	// Failures counts the attempts in a row that were not accepted.
	// +optional
	Failures int `json:"failures,omitempty"`
	// NextAt is when the next attempt is due.
	NextAt metav1.Time `json:"nextAt"`
}

// ReportOutcome is the outcome of an attempt to send a report.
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
