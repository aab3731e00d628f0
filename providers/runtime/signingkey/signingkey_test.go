package signingkey

import (
	"bytes"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
)

func TestTheSessionKeyOutlivesTheTicketKeyAndCanBeReplaced(t *testing.T) {
	secret := func(name string) *corev1.Secret {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}}
	}
	c := fake.NewClientBuilder().WithObjects(secret(names.TicketKey)).Build()
	keyAfterDeleting := func(deleted ...string) []byte {
		var err error
		for _, name := range deleted {
			err = errors.Join(err, c.Delete(t.Context(), secret(name)))
		}
		s := secret(names.SessionKey)
		if err := errors.Join(err, EnsureSessionKey(t.Context(), c, c), c.Get(t.Context(), client.ObjectKeyFromObject(s), s)); err != nil {
			t.Fatal(err)
		}
		return s.Data[names.KeyField]
	}
	first := keyAfterDeleting()
	if !bytes.Equal(first, keyAfterDeleting(names.TicketKey)) {
		t.Error("a new ticket key has changed the session key")
	}
	if bytes.Equal(first, keyAfterDeleting(names.SessionKey)) {
		t.Error("a deleted session key has come back")
	}
}
