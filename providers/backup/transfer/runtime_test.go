package transfer

import (
	"archive/tar"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/compression"
	"github.com/steading-dev/steading/providers/backup/delta"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
)

// A fakeRuntime simulates provider-runtime and the backup pods for an environment with a home volume and a database.
type fakeRuntime struct {
	// data holds the name of each component's single file, and key is the entry of the database's Secret.
	data map[string]string
	key  string
	// generated holds the generated secrets. A restore sets it to the values that the Task receives.
	generated map[string][]byte
	// mark is the restore marker that is recorded on the home's PersistentVolumeClaim.
	mark string
	// ran lists the finished steps, such as "Dump volume devops/home".
	ran    []string
	pauses int
	// replaced lists the directories that the finished Restore steps were limited to.
	replaced []string
	// imageVolumes is copied into the inventory.
	imageVolumes []runtimev1.ImageVolume
	// excluded lists the patterns that the finished Dump steps have skipped.
	excluded []string
	// emptied lists the directories of the finished Empty steps.
	emptied []string
	// fails holds the reports of failing steps, and stalls names a step that never finishes.
	fails  map[string]mover.Report
	stalls string
	// needs holds the footprints that dumps report, by the name of the store.
	needs map[string]volumearchive.Footprint
	// progress holds the reports of steps that keep running.
	progress map[string]mover.Report
	// deltas is true if dumps are stored as deltas. Otherwise the mover ignores their indexes, like a mover before v0.7.0.
	deltas bool

	// further lists additional stores, and url is the environment's URL.
	further []runtimev1.FoundStore
	url     string
	// workloads are copied into the inventory.
	workloads []runtimev1.FoundWorkload
	// busy names a step whose volume keeps changing.
	busy string
	// omitted holds the omissions that the inventory reports in NotIncluded.
	omitted []runtimev1.Omission
	// unfinished and running are copied into the inventory.
	unfinished *runtimev1.UnfinishedRestore
	running    []runtimev1.ReleaseSnapshot
	// hookFails names a hook that fails.
	hookFails string
	// called lists the requested hooks, with the hold under which they ran.
	called []calledHook
}

func newRuntime() fakeRuntime {
	r := fakeRuntime{data: map[string]string{}, fails: map[string]mover.Report{}}
	r.write("one")
	return r
}

func (r *fakeRuntime) write(text string) {
	r.data[names.RuntimeContainer], r.data["db"] = text, text
	r.key = "key of " + text
}

func inventory(running bool) *runtimev1.Inventory {
	volume := steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}
	return &runtimev1.Inventory{Secrets: 1, HomeCreated: new(metav1.Unix(1, 0)), Stores: []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: "home", Kind: datastores.Volume},
		Declaration:    volume, VolumeClaim: names.HomeClaim("acme"), Shared: running, Capacity: 1 << 20,
	}, {
		StoreReference: runtimev1.StoreReference{Component: "db", Name: "data", Kind: datastores.Volume},
		Declaration:    volume, VolumeClaim: "data", Shared: running, Capacity: 1 << 20, Covered: true, CoveredBy: "StatefulSet/db",
	}, {
		StoreReference: runtimev1.StoreReference{Component: "db", Name: "rows", Kind: datastores.Postgres},
		Declaration:    steading.Store{Name: "rows", Recipe: datastores.Postgres}, Host: "db", Workload: "StatefulSet/db", Capacity: 1 << 20,
	}}}
}

// task returns the environment's Task object, or nil if there is none.
func (w *world) task() *runtimev1.Task {
	w.Helper()
	tasks := &runtimev1.TaskList{}
	w.must(w.api.List(w.Context(), tasks))
	if len(tasks.Items) == 0 {
		return nil
	}
	return &tasks.Items[0]
}

// actAsRuntime immediately executes the Task's spec.
func (w *world) actAsRuntime() {
	w.Helper()
	task := w.task()
	if task == nil {
		return
	}
	if meta.WasDeleted(task) {
		w.endMaintenance(task)
		task.Finalizers = nil
		w.must(w.api.Update(w.Context(), task))
		return
	}
	want, seen, before := task.Spec.ForProvider, &task.Status.AtProvider, task.Status.DeepCopy()
	if seen.Ended != nil {
		return
	}
	w.carrySecrets(task)
	if seen.Inventory == nil {
		seen.Inventory, seen.RestoredFrom = inventory(w.release.Spec.ForProvider.Power != steading.PowerStopped), w.runtime.mark
		w.completeInventory(seen.Inventory, want)
		w.runtime.omit(seen.Inventory, want)
		seen.Inventory.UnfinishedRestore = w.runtime.unfinished
		seen.Inventory.Running = w.runtime.running
		seen.Inventory.Workloads = w.runtime.workloads
		seen.Inventory.ImageVolumes = w.runtime.imageVolumes
	}
	w.runHooks(task)
	w.hold(want.Hold, seen)
	if want.Step != nil && seen.StepOf(want.Step.ID) == nil {
		seen.Step = &runtimev1.StepObservation{ID: want.Step.ID}
	}
	for _, s := range want.Beside {
		if seen.StepOf(s.ID) == nil {
			seen.Beside = cmp.Or(seen.Beside, &runtimev1.BesideObservation{})
			seen.Beside.Steps = append(seen.Beside.Steps, runtimev1.StepObservation{ID: s.ID})
		}
	}
	for _, s := range want.Steps() {
		w.runUnit(task, s)
	}
	w.runtime.mark = cmp.Or(want.RestoredFrom, w.runtime.mark)
	if seen.RestoredFrom = w.runtime.mark; !equality.Semantic.DeepEqual(before, &task.Status) {
		w.must(w.api.Status().Update(w.Context(), task))
	}
}

// omit sets the inventory's omissions. The replacement of a lost volume is listed as a data store only for a restore, which fills it.
func (r *fakeRuntime) omit(in *runtimev1.Inventory, want runtimev1.TaskParameters) {
	in.NotIncluded = r.omitted
	in.Stores = slices.DeleteFunc(in.Stores, func(s runtimev1.FoundStore) bool {
		return len(want.Expected) == 0 && slices.ContainsFunc(r.omitted, func(o runtimev1.Omission) bool { return o.Name == "volume "+s.VolumeClaim })
	})
}

func (w *world) carrySecrets(task *runtimev1.Task) {
	w.Helper()
	seen := &task.Status.AtProvider
	if seen.Inventory == nil {
		found := chartsecrets.List{}.With(corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Name: "acme-db", Labels: map[string]string{names.LabelComponent: "db"}},
			Data:       map[string][]byte{"key": []byte(w.runtime.key)},
		})
		if w.runtime.generated != nil {
			found = found.With(corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: names.GeneratedSecrets}, Data: w.runtime.generated})
		}
		w.must(found.Write(w.Context(), w.api, names.FoundSecrets(task.Name, string(task.UID)), metav1.OwnerReference{UID: task.UID}))
	}
	if task.Spec.ForProvider.RestoreSecrets && !seen.SecretsRestored {
		seen.SecretsRestored = true
		saved, err := chartsecrets.Read(w.Context(), w.api, names.SavedSecrets(task.Name, string(task.UID)))
		w.must(err)
		w.runtime.generated = saved.Generated()
		if slices.ContainsFunc(task.Spec.ForProvider.Expected, func(s runtimev1.StoreReference) bool { return s.Component == "db" }) {
			w.runtime.key = w.keyIn(names.SavedSecrets(task.Name, string(task.UID)))
		}
	}
}

// keyIn returns the database's key from a Secret that carries chart Secrets.
func (w *world) keyIn(carrier string) string {
	w.Helper()
	saved, err := chartsecrets.Read(w.Context(), w.api, carrier)
	saved = saved.Of("db")
	if len(saved) != 1 {
		w.Fatalf("%s has %d Secrets: %v", carrier, len(saved), err)
	}
	return string(saved[0].Data["key"])
}

func (w *world) hold(hold *runtimev1.Hold, seen *runtimev1.TaskObservation) {
	if hold != nil && seen.PausedAt == nil {
		seen.PausedAt = framework.Now(w.api.Clock)
		w.runtime.pauses++
	}
	if seen.Freeze != nil {
		seen.Freeze.Pod = ""
	}
	switch {
	case hold == nil:
		seen.PausedAt, seen.Still = nil, ""
	case hold.Freeze == "":
		seen.Still = runtimev1.RuntimeStopped
	default:
		seen.Still, seen.Freeze = runtimev1.RuntimeFrozen, &runtimev1.FreezeObservation{Pod: "devops"}
	}
}

// runUnit simulates the backup pod of a step, and completes the step unless the pod has to wait.
func (w *world) runUnit(task *runtimev1.Task, s *runtimev1.Step) {
	w.Helper()
	unit := task.Status.AtProvider.StepOf(s.ID)
	if unit.Exited {
		return
	}
	secret := &corev1.Secret{}
	w.must(w.api.Get(w.Context(), client.ObjectKey{Namespace: task.Namespace, Name: names.RevisedOrder(task.Name, s.ID, s.Revision)}, secret))
	order, err := mover.ParseOrder(secret.Data[names.OrderKey])
	w.must(err)
	name := string(order.Action)
	if s.Store != nil {
		name += " " + s.Store.Describe()
	}
	if report, running := w.runtime.progress[name]; running {
		text, err := json.Marshal(report)
		w.must(err)
		unit.Report = string(text)
		return
	}
	if order.Trial != nil {
		if report, fails := w.runtime.fails["Reach"]; fails {
			report.TrialFailed = true
			text, err := json.Marshal(report)
			w.must(err)
			unit.Exited, unit.Report = true, string(text)
			return
		}
		w.send(http.MethodPut, order.Trial.URL+"&"+order.Trial.Parts[0], []byte("steading"))
	}
	if name == w.runtime.stalls || w.awaitsSignal(order) {
		unit.Report = `{"stage":"Waiting"}`
		return
	}
	report, fails := w.runtime.fails[name]
	if order.Action == mover.Dump || order.Action == mover.Restore {
		w.wantHeld(name, order, task)
	}
	if !fails {
		report = w.carryOut(order, s.Store)
		report.Volume.FilesChanged = name == w.runtime.busy && order.Passes != nil
	}
	text, err := json.Marshal(report)
	w.must(err)
	unit.Exited, unit.Report = true, string(text)
	w.runtime.ran = append(w.runtime.ran, name)
}

func (w *world) awaitsSignal(o mover.Order) bool {
	switch {
	case o.Turn != nil:
		return string(w.send(http.MethodGet, o.Turn.URL, nil)) != mover.Others
	case o.Passes != nil && o.Passes.Signal != "":
		return !slices.Contains([]string{mover.Frozen, mover.Stopped}, string(w.send(http.MethodGet, o.Passes.Signal, nil)))
	default:
		return false
	}
}

// wantHeld expects that the runtime is paused, and that the database is up for its dump and down for a copy of its files.
func (w *world) wantHeld(name string, o mover.Order, task *runtimev1.Task) {
	w.Helper()
	hold := task.Spec.ForProvider.Hold
	if hold == nil && name == "Dump volume db/data" && o.Passes != nil { // The full copy is made ahead of the pause.
		return
	}
	if hold == nil || strings.Contains(name, " db/") && slices.Contains(hold.Up, "StatefulSet/db") != (o.Host != "") {
		w.Errorf("%s runs under the hold %+v", name, hold)
	}
}

func (w *world) carryOut(o mover.Order, store *runtimev1.StoreReference) mover.Report {
	w.Helper()
	report := mover.Report{Done: true}
	switch o.Action {
	case mover.Dump:
		report = w.dump(o, store)
		w.runtime.excluded = append(w.runtime.excluded, o.Store.List("exclude")...)
	case mover.Restore:
		content, err := w.download(o.Download)
		if err != nil {
			return mover.Report{Reason: mover.BundleDamaged, Message: err.Error()}
		}
		if want := o.Download.Patched; want != nil {
			if _, err := w.download(o.Base); err != nil {
				return mover.Report{Reason: mover.BundleDamaged, Message: err.Error()}
			}
			content = delta.Patch(content, nil, *want)
		}
		for _, m := range o.SeedMounts {
			w.runtime.replaced = append(w.runtime.replaced, m.From+" to "+m.To)
		}
		if len(o.Folders)+len(o.SeedMounts) > 0 {
			w.runtime.replaced = append(w.runtime.replaced, o.Folders...)
			break
		}
		w.runtime.data[store.Component] = w.unpack(content)
	case mover.Empty:
		w.runtime.emptied = append(w.runtime.emptied, o.Dir)
	default:
	}
	return report
}

func (w *world) dump(o mover.Order, store *runtimev1.StoreReference) mover.Report {
	w.Helper()
	report, archive := mover.Report{Done: true}, backupdestination.Archive(w.T, w.runtime.data[store.Component])
	report.DataSize = int64(len(archive))
	switch p, volume := o.Passes, store.Kind == datastores.Volume; {
	case p == nil, !volume && !w.runtime.deltas:
	case p.Since != nil && !volume:
		archive, report = w.encodeDelta(archive)
	case p.Since != nil:
		report.Volume.Difference = true
	case p.Index != nil:
		report.Volume.Index = w.upload(p.Index, p.IndexKey, o.Recipients, backupdestination.Archive(w.T, "an index"))
	}
	file := w.upload(o.Upload, o.Key, o.Recipients, archive)
	report.Volume.Needs = w.runtime.needs[store.Name]
	report.Size, report.SHA256 = file.Size, file.SHA256
	return report
}

// encodeDelta returns a delta without copies. Unlike the archive, it is compressed, so that it is much smaller than its base.
func (w *world) encodeDelta(archive []byte) ([]byte, mover.Report) {
	w.Helper()
	r, err := compression.NewReader(bytes.NewReader(archive))
	w.must(err)
	data, err := io.ReadAll(r)
	w.must(err)
	var file bytes.Buffer
	compressed := compression.NewWriter(&file)
	digest, err := delta.Encode(compressed, &delta.Base{}, bytes.NewReader(data))
	w.must(cmp.Or(err, compressed.Close()))
	return file.Bytes(), mover.Report{Done: true, DataSize: int64(len(data)), Volume: mover.VolumeReport{Difference: true, PatchedSHA256: digest}}
}

// download returns the decompressed content of a file, or an error if the file is damaged.
func (w *world) download(d *mover.Download) (io.Reader, error) {
	plain, err := bundle.Decrypt(bytes.NewReader(w.send(http.MethodGet, d.URL, nil)), d.FileKey, d.Size, d.SHA256)
	if err != nil {
		return nil, err
	}
	file, err := io.ReadAll(plain)
	if err != nil {
		return nil, err
	}
	return compression.NewReader(bytes.NewReader(file))
}

// unpack returns the name of the one file in an archive.
func (w *world) unpack(archive io.Reader) string {
	w.Helper()
	members := tar.NewReader(archive)
	_, err := members.Next() // Skip the top folder.
	w.must(err)
	member, err := members.Next()
	w.must(err)
	return member.Name
}

func (w *world) upload(to *mover.Upload, key string, recipients []string, plain []byte) mover.File {
	w.Helper()
	var file bytes.Buffer
	encrypted, err := bundle.Encrypt(&file, key, recipients)
	w.must(err)
	_, err = encrypted.Write(plain)
	w.must(cmp.Or(err, encrypted.Close()))
	w.send(http.MethodPut, to.URL+"&"+to.Parts[0], file.Bytes())
	return mover.File{DataSize: int64(len(plain)), Size: int64(file.Len()), SHA256: fmt.Sprintf("%x", sha256.Sum256(file.Bytes()))}
}

func (w *world) send(method, url string, body []byte) []byte {
	answer := httptest.NewRecorder()
	bucket := w.bucket
	if w.own != nil && strings.HasPrefix(url, w.own.Endpoint+"/") {
		bucket = w.own
	}
	bucket.ServeHTTP(answer, httptest.NewRequestWithContext(w.Context(), method, url, bytes.NewReader(body)))
	return answer.Body.Bytes()
}
