package writebundle

import (
	"maps"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
)

func TestASavedClaimKeepsItsProjectButDropsToolAnnotations(t *testing.T) {
	want := map[string]string{"example.com/team": "web", names.AnnotationProject: "shop", names.AnnotationSendIgnored: "true"}
	all := map[string]string{names.AnnotationAcceptLoss: "lost-1", names.AnnotationUpBy: "bob", "argocd.argoproj.io/tracking-id": "shop"}
	maps.Copy(all, want)
	if have := ownMetadata(metav1.ObjectMeta{Annotations: all}).Annotations; !maps.Equal(have, want) {
		t.Errorf("the saved claim has %v, want %v", have, want)
	}
}
