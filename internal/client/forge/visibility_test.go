package forge

import "testing"

func TestOnlyARepositoryForItsMembersIsPrivate(t *testing.T) {
	for answer, want := range map[string]bool{
		`{"private": true}`: true, `{"visibility": "private"}`: true,
		`{"private": true, "visibility": "internal"}`: false, `{"private": false}`: false, `{"visibility": "public"}`: false, `{}`: false,
	} {
		f, p := newFakeForge(t, false)
		f.repository = answer
		if got, err := p.IsPrivate(t.Context()); got != want || err != nil {
			t.Errorf("%s: got %t and %v", answer, got, err)
		}
	}
}
