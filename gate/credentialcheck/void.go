package credentialcheck

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// voidDigest contains characters that base64 does not use, so it cannot match the digest of any invitation code.
const voidDigest = "void.................."

// Void returns an invitation that nobody can use. An Account with this invitation only reserves its name.
func Void(of *v1alpha1.Invitation) *v1alpha1.Invitation {
	return &v1alpha1.Invitation{Digest: voidDigest, ExpiresAt: metav1.Unix(1, 0), CI: of.CI}
}

// IsVoid reports whether an Account has the invitation that [Void] returns.
func IsVoid(a *v1alpha1.Account) bool {
	return a.Spec.Invitation != nil && a.Spec.Invitation.Digest == voidDigest
}
