package diskspace

import "testing"

func TestSizeFor(t *testing.T) {
	for name, c := range map[string]struct {
		bytes, inodes int64
		want          string
	}{
		"nothing":                     {0, 0, "256Mi"},
		"more than XFS of 512Mi has":  {450 * mebi, 10, "768Mi"},
		"more than ext4 of 1Gi has":   {960 * mebi, 10, "2Gi"},
		"more inodes than 2Gi has":    {mebi, 135_000, "3Gi"},
		"large files need few inodes": {6 * gibi, 100, "9Gi"},
	} {
		if got := Quantity(SizeFor(c.bytes, c.inodes)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestLarger(t *testing.T) {
	for size, want := range map[int64]string{128 * mebi: "256Mi", 256 * mebi: "512Mi", 2 * gibi: "3Gi", 10e9: "12Gi"} {
		if got := Quantity(Larger(size)); got != want {
			t.Errorf("%d: got %s, want %s", size, got, want)
		}
	}
}
