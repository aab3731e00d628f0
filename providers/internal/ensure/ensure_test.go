package ensure

import (
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func binding(edit func(*rbacv1.RoleBinding)) *rbacv1.RoleBinding {
	b := &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "owners", Labels: map[string]string{"ours": "yes"}},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "edit"},
		Subjects:   []rbacv1.Subject{{Kind: "Group", Name: "acme"}},
	}
	if edit != nil {
		edit(b)
	}
	return b
}

func TestDifferingFieldsAreRepaired(t *testing.T) {
	for name, tc := range map[string]struct {
		edit    func(*rbacv1.RoleBinding)
		changes int
	}{
		"Same":       {nil, 0},
		"TheirLabel": {func(b *rbacv1.RoleBinding) { b.Labels["theirs"] = "too" }, 0},
		"OurLabel":   {func(b *rbacv1.RoleBinding) { b.Labels = nil }, 1},
		"Missing":    {func(b *rbacv1.RoleBinding) { b.Name = "another" }, 1},
		"MoreSubject": {func(b *rbacv1.RoleBinding) {
			b.Subjects = append(b.Subjects, rbacv1.Subject{Kind: "Group", Name: "all"})
		}, 1},
		"OtherRole": {func(b *rbacv1.RoleBinding) { b.RoleRef.Name = "admin" }, 1},
	} {
		t.Run(name, func(t *testing.T) {
			c := fake.NewClientBuilder().WithObjects(binding(tc.edit)).Build()
			for _, want := range []int{tc.changes, 0} {
				changes, err := Diff(t.Context(), c, binding(nil))
				if err != nil || len(changes) != want {
					t.Fatalf("%d changes, %v, want %d", len(changes), err, want)
				}
				for _, change := range changes {
					if err := change.Write(t.Context(), c); err != nil {
						t.Fatal(err)
					}
				}
			}
		})
	}
}

func TestWriteDoesNotOverwriteConcurrentChanges(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(binding(nil)).Build()
	if err := (Change{Want: binding(nil)}).Write(t.Context(), c); !kerrors.IsAlreadyExists(err) {
		t.Errorf("made by somebody else meanwhile: %v", err)
	}
	stale := binding(func(b *rbacv1.RoleBinding) { b.ResourceVersion, b.Subjects = "1", nil })
	if err := (Change{Want: binding(nil), Have: stale}).Write(t.Context(), c); !kerrors.IsConflict(err) {
		t.Errorf("changed by somebody else meanwhile: %v", err)
	}
}

func TestWithin(t *testing.T) {
	type object = map[string]any
	for name, tc := range map[string]struct {
		want, have object
		within     bool
	}{
		"Defaulted":  {object{"a": []any{object{"b": "c"}}}, object{"a": []any{object{"b": "c", "d": "e"}}}, true},
		"LongerList": {object{"a": []any{"b"}}, object{"a": []any{"b", "c"}}, false},
		"Changed":    {object{"a": "b"}, object{"a": "c"}, false},
		"Empty":      {object{"a": []any{}, "b": object{}}, object{}, true},
		"Unwanted":   {object{"a": nil}, object{"a": "b"}, false},
	} {
		if have := Within(tc.want, tc.have); have != tc.within {
			t.Errorf("%s: %t", name, have)
		}
	}
}
