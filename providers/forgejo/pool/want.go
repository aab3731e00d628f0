package pool

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

// A Want describes a runner that has to be created.
type Want struct {
	// Job is the job that needs the runner, or nil for a spare runner.
	Job *forgejov1.QueuedJob
}

// A jobKey identifies one attempt of a job, or just the job on servers without handles.
type jobKey string

func keyOf(j forgejov1.QueuedJob) jobKey {
	if j.Handle != "" {
		return jobKey(j.Handle)
	}
	return jobKey("#" + strconv.FormatInt(j.ID, 10))
}

// longestName limits a stored job name, in bytes. Workflow authors choose the names.
const longestName = 255

func queued(j api.Job) forgejov1.QueuedJob {
	name := strings.ToValidUTF8(j.Name[:min(len(j.Name), longestName)], "")
	return forgejov1.QueuedJob{Handle: j.Handle, ID: j.ID, Name: name, OwnerID: j.OwnerID, RepositoryID: j.RepoID}
}

// waitingJobs returns the waiting jobs, oldest first.
func waitingJobs(all []api.Job) []api.Job {
	waiting := slices.DeleteFunc(slices.Clone(all), func(j api.Job) bool { return j.Status != api.JobWaiting })
	slices.SortFunc(waiting, func(a, b api.Job) int { return cmp.Compare(a.ID, b.ID) })
	return waiting
}

// serves reports whether the server gives a job to a runner with these labels. Gitea gives a job without labels to any runner, and Forgejo
// to none.
func serves(labels []string, j api.Job) bool {
	return j.Call != nil || len(j.RunsOn) > 0 && len(missing(labels, j.RunsOn)) == 0
}

// missing returns the entries of runsOn that are not in labels, sorted.
func missing(labels, runsOn []string) []string {
	var m []string
	for _, l := range runsOn {
		if !slices.Contains(labels, l) {
			m = append(m, l)
		}
	}
	slices.Sort(m)
	return slices.Compact(m)
}

// fair orders the wanted runners so that each next runner goes to the repository owner who then has the fewest runners. Spare runners stay
// last.
func fair(wants []Want, running map[int64]int) []Want {
	owned := map[int64][]Want{}
	var owners []int64
	var ordered, spares []Want
	for _, w := range wants {
		if w.Job == nil {
			spares = append(spares, w)
			continue
		}
		if owned[w.Job.OwnerID] == nil {
			owners = append(owners, w.Job.OwnerID)
		}
		owned[w.Job.OwnerID] = append(owned[w.Job.OwnerID], w)
	}
	has := map[int64]int{}
	for _, o := range owners {
		has[o] = running[o]
	}
	for len(owners) > 0 {
		next := slices.MinFunc(owners, func(a, b int64) int {
			return cmp.Or(cmp.Compare(has[a], has[b]), cmp.Compare(owned[a][0].Job.ID, owned[b][0].Job.ID))
		})
		ordered = append(ordered, owned[next][0])
		owned[next] = owned[next][1:]
		has[next]++
		if len(owned[next]) == 0 {
			owners = slices.DeleteFunc(owners, func(o int64) bool { return o == next })
		}
	}
	return append(ordered, spares...)
}
