package clusterclient

import "testing"

func TestByTenant(t *testing.T) {
	group := ByTenant(func(context string) string { return NameOf("acme", context) })
	for context, want := range map[string]string{"edge": "acme", "far-away": "acme", "platform": ""} {
		if have := group(context); have != want {
			t.Errorf("context %s is in group %q, want %q", context, have, want)
		}
	}
}
