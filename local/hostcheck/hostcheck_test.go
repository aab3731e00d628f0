package hostcheck

import "testing"

func TestWhichSystemsHaveThePackages(t *testing.T) {
	cases := map[string]struct {
		release string
		want    bool
	}{
		"Debian 11":      {release: "VERSION_ID=\"11\"\nID=debian\n"},
		"Debian 12":      {release: "NAME=\"Debian GNU/Linux\"\nVERSION_ID=\"12\"\nID=debian\n", want: true},
		"Debian 13":      {release: "VERSION_ID=\"13\"\nID=debian\n", want: true},
		"Debian testing": {release: "VERSION_CODENAME=forky\nID=debian\n", want: true},
		"Ubuntu 20.04":   {release: "ID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"20.04\"\n"},
		"Ubuntu 24.04":   {release: "ID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"24.04\"\n", want: true},
		"another":        {release: "VERSION_ID=\"12\"\nID=other\nID_LIKE=debian\n"},
		"nothing":        {},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := hasPackages(tc.release); got != tc.want {
				t.Errorf("got %t, want %t", got, tc.want)
			}
		})
	}
}
