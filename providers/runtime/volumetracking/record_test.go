package volumetracking

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// claims parses words such as home:1, which is a bound PersistentVolumeClaim named home with UID 1. An optional third part is "deleting",
// "pending", or the UID of the PersistentVolumeClaim that this one replaces.
func claims(text string) (all []corev1.PersistentVolumeClaim) {
	for word := range strings.FieldsSeq(text) {
		parts := strings.Split(word+":", ":")
		c := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: parts[0], UID: types.UID(parts[1])}}
		c.Status.Phase = corev1.ClaimBound
		switch parts[2] {
		case "deleting":
			c.DeletionTimestamp = &metav1.Time{}
		case "pending":
			c.Status.Phase = corev1.ClaimPending
		default:
			c.Annotations = map[string]string{names.AnnotationReplaces: parts[2]}
		}
		all = append(all, c)
	}
	return all
}

func describe(r *v1alpha1.VolumeRecord) string {
	var words []string
	for _, v := range r.With("", v1alpha1.VolumeDeleting, v1alpha1.VolumeGone, v1alpha1.VolumeReplaced) {
		words = append(words, strings.TrimSuffix(v.Name+":"+string(v.UID)+":"+string(v.Fate), ":"))
	}
	return strings.Join(words, " ")
}

func TestEvaluateTracksTheStateOfVolumes(t *testing.T) {
	for name, tc := range map[string]struct {
		claims, unwanted string
		accepted         bool
		want             string
	}{
		"Intact":               {claims: "home:1 data:2", want: "data:2 home:1"},
		"OnlyBoundOnesAreNew":  {claims: "home:1 data:2 a:3 b:4:pending c:5:deleting", want: "a:3 data:2 home:1"},
		"Deleting":             {claims: "home:1:deleting data:2", want: "data:2 home:1:Deleting"},
		"NamespaceGone":        {want: "data:2:Gone home:1:Gone"},
		"Replaced":             {claims: "home:1 data:3", want: "data:2:Replaced home:1"},
		"Restored":             {claims: "home:1 data:3:2", want: "data:3 home:1"},
		"RestoredForAnother":   {claims: "home:1 data:3:0", want: "data:2:Replaced home:1"},
		"RemovedOnPurpose":     {claims: "home:1 data:2:deleting", unwanted: "data", want: "home:1"},
		"Accepted":             {claims: "home:3", accepted: true, want: "home:3"},
		"AcceptedBeforeItGoes": {claims: "home:1:deleting", accepted: true, want: "data:2:Gone home:1:Deleting"},
	} {
		t.Run(name, func(t *testing.T) {
			before := Evaluate(nil, Observed{Claims: claims("home:1 data:2")})
			o := Observed{Claims: claims(tc.claims), Unwanted: strings.Fields(tc.unwanted)}
			if tc.accepted {
				o.AcceptLoss = Evaluate(before, o).Loss
			}
			now := Evaluate(before, o)
			if have := describe(now); have != tc.want || (now.Loss != "") != (len(now.Lost())+len(now.Deleting()) > 0) {
				t.Errorf("have %s with loss %q, want %s", have, now.Loss, tc.want)
			}
			if again := describe(Evaluate(now, o)); again != tc.want || describe(before) != "data:2 home:1" {
				t.Errorf("a second judgement gives %s, and the first record has become %s", again, describe(before))
			}
		})
	}
}

func TestAnAcceptanceAppliesToOneLoss(t *testing.T) {
	first := Evaluate(nil, Observed{Claims: claims("home:1 data:2")})
	accepted := Evaluate(first, Observed{Claims: claims("home:1:deleting data:2")}).Loss
	judge := func(r *v1alpha1.VolumeRecord, text string) *v1alpha1.VolumeRecord {
		return Evaluate(r, Observed{Claims: claims(text), AcceptLoss: accepted})
	}
	if wider := judge(first, ""); len(wider.Lost()) != 2 {
		t.Errorf("it also held for a further volume: %s", describe(wider))
	}
	afresh := judge(first, "home:3 data:2")
	if later := judge(afresh, "data:2"); afresh.Loss != "" || describe(later) != "data:2 home:3:Gone" {
		t.Errorf("have %s, and after the next loss %s", describe(afresh), describe(later))
	}
}

func parse[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(text), &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func TestAVolumeIsGrownOnceItHasTheCapacity(t *testing.T) {
	for status, want := range map[string]string{
		`{storage: 4Gi}`: "",
		`{}`:             "",
		`{storage: 2Gi}`: "Resizing: has 2Gi, and is waiting to be expanded to 4Gi",
		`{storage: 2Gi}, conditions: [{type: FileSystemResizePending, status: "True"}]`:                  "Resizing: has 2Gi, and is waiting for the node to expand its file system to 4Gi, which happens only while it is mounted",
		`{storage: 2Gi}, conditions: [{type: ControllerResizeError, status: "True", message: no quota}]`: "ResizeFailed: has 2Gi, and could not be expanded to 4Gi: no quota",
		`{storage: 2Gi}, conditions: [{type: NodeResizeError, status: "True", message: bad block}]`:      "ResizeFailed: has 2Gi, and could not be expanded to 4Gi: bad block",
	} {
		c := parse[corev1.PersistentVolumeClaim](t, `{spec: {resources: {requests: {storage: 4Gi}}}, status: {phase: Bound, capacity: `+status+`}}`)
		have := ""
		if v := Evaluate(nil, Observed{Claims: []corev1.PersistentVolumeClaim{c}}).Claims[0].NotGrown; v != nil {
			have = v.Reason + ": " + v.Message
		}
		if have != want {
			t.Errorf("%s: have %q, want %q", status, have, want)
		}
	}
}

func TestANewPodDoesNotCountAsAnExpansion(t *testing.T) {
	const capacity, use = `"f:capacity": {}`, `"f:capacity": {}, "f:conditions": {'k:{"type":"Unused"}': {}}`
	write := func(at, fields string) string {
		return `{subresource: status, time: "2027-01-01T` + at + `Z", fieldsV1: {"f:status": {` + fields + `}}}`
	}
	for name, tc := range map[string]struct{ writes, want string }{
		"OnlyUse":          {write("12:00:02", use), "00:00:00"},
		"EarlierExpansion": {write("11:00:00", capacity) + "," + write("12:00:02", use), "11:00:00"},
		"QuickExpansion":   {write("12:00:03", capacity) + "," + write("12:00:02", use), "12:00:03"},
		"SharedManager":    {write("12:01:00", use), "12:01:00"},
	} {
		c := parse[corev1.PersistentVolumeClaim](t, `{metadata: {managedFields: [`+tc.writes+`]},
			status: {conditions: [{type: Unused, status: "False", lastTransitionTime: "2027-01-01T12:00:00Z"}]}}`)
		if have := LastChange(&c).UTC().Format(time.TimeOnly); have != tc.want {
			t.Errorf("%s: the last change was at %s, want %s", name, have, tc.want)
		}
	}
}

func TestWhichClaimsAStatefulSetWants(t *testing.T) {
	for spec, want := range map[string]string{
		"replicas: 1":                       "data-db-0",
		"replicas: 0":                       "data-db-0 data-db-1",
		"replicas: 1, ordinals: {start: 1}": "data-db-0 data-db-1",
		"persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}": "",
	} {
		set := parse[appsv1.StatefulSet](t, `{metadata: {name: db}, spec: {volumeClaimTemplates: [{metadata: {name: data}}], `+spec+`}}`)
		var have []string
		for _, claim := range []string{"data-db-0", "data-db-1", "data-db-read-0", "data-db-", "0"} {
			if (Declared{Sets: []appsv1.StatefulSet{set}}).Wants(claim) {
				have = append(have, claim)
			}
		}
		if strings.Join(have, " ") != want {
			t.Errorf("%s: have %v, want %s", spec, have, want)
		}
	}
}
