package bundle

import "testing"

func TestMissingDataIsReadFromItsFieldOrFromLegacyText(t *testing.T) {
	for omission, want := range map[string]bool{
		`"message": "in any words", "dataMissing": true`:            true,
		`"message": "it fails; the bundle lacks its data"`:          true,
		`"message": "it fails; its volumes are copied as they are"`: false,
	} {
		m := must(parseManifest([]byte(`{"schemaVersion": 1, "id": "` + id + `", "tenantUid": "ours",
			"notIncluded": [{"name": "dump of db", "reason": "ServerBroken", ` + omission + `}]}`)))
		if d := m.Defect(); d == nil || d.Partial != want {
			t.Errorf("%s: got %#v, want a defect that is partial: %t", omission, d, want)
		}
	}
}
