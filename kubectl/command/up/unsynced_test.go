package up_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/names"
)

func TestUpKeepsTheDataOfWritableMountsThatWereDeployedWithoutSync(t *testing.T) {
	c := newCluster(t, map[string]string{
		"compose.yaml": "name: shop\nservices: {wiki: {image: wiki, restart: always, volumes: ['./pages:/pages', './uploads:/uploads']}}", "pages/start": "welcome",
	})
	c.wantExit("up --no-sync", 0, "./uploads starts as an empty directory")
	before := c.shop().Spec.Services[0].Mounts
	if len(before) != 2 || before[0].Volume != names.MountsVolume {
		t.Fatalf("the mounts are %+v", before)
	}

	c.write(map[string]string{"pages/start": "hello"})
	c.wantExit("up", 0, "./uploads keeps its existing data")
	if diff := cmp.Diff(before, c.shop().Spec.Services[0].Mounts); diff != "" {
		t.Errorf("the mounts have changed:\n%s", diff)
	}
	c.wantExit("sync", 1, "was deployed without sync", "up --watch")
}
