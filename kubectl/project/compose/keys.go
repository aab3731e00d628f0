package compose

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// translated lists the service keys that the steps of [Translate] handle. These keys are reported as kept unless a step adds another
// finding for them.
var translated = []string{
	"build", "command", "configs", "container_name", "cpus", "depends_on", "deploy", "develop", "entrypoint", "env_file", "environment", "expose",
	"extends", "extra_hosts", "healthcheck", "hostname", "image", "init", "links", "mem_limit", "network_mode", "networks", "ports", "profiles", "restart",
	"pull_policy", "scale", "secrets", "shm_size", "stdin_open", "stop_grace_period", "tmpfs", "tty", "user", "volumes", "volumes_from", "working_dir",
	"post_start", "pre_start", "pre_stop", "ulimits",
}

// A rule defines the finding for keys that have no equivalent in a claim.
type rule struct {
	verdict Outcome
	text    string
	keys    []string
}

const hostAccessDenied = "environments may not access the host: remove this key"

var rules = []rule{
	{Refused, "services cannot run privileged: remove this key", []string{"privileged"}},
	{Refused, hostAccessDenied, []string{"devices", "device_cgroup_rules", "use_api_socket", "credential_spec"}},
	{Refused, "this key is not supported: remove it, and request GPUs with extendedResources in the claim", []string{"gpus", "models"}},
	{Refused, "services that a docker plugin runs are not supported: give the service an image", []string{"provider"}},
	{Changed, "has no effect", []string{
		"annotations", "attach", "labels", "label_file", "domainname", "mac_address", "isolation", "storage_opt", "volume_driver", "cgroup_parent",
		"group_add", "umask", "net", "dockerfile",
	}},
	{Changed, "has no effect; only cpus and mem_limit set limits", []string{
		"blkio_config", "cpu_count", "cpu_percent", "cpu_period", "cpu_quota", "cpu_rt_period", "cpu_rt_runtime", "cpuset", "cpu_shares",
		"mem_reservation", "memswap_limit", "mem_swappiness", "oom_kill_disable", "oom_score_adj", "pids_limit",
	}},
	{Changed, "has no effect; the node's settings apply", []string{"sysctls"}},
	{Changed, "has no effect; the platform's security settings apply", []string{"cap_drop", "read_only", "security_opt"}},
	{Changed, "has no effect; services use the cluster's DNS, which does not resolve these names", []string{"external_links"}},
	{Changed, "has no effect; services use the cluster's DNS", []string{"dns", "dns_opt", "dns_search"}},
	{Changed, "has no effect; read the output with kubectl steading logs", []string{"logging", "log_driver", "log_opt"}},
	{Changed, "has no effect; the node and the environment's class determine this setting", []string{"platform", "runtime"}},
	{Changed, "has no effect; run \"up --pull\" to pull a tag again", []string{"pull_refresh_after"}},
	{Changed, "has no effect; the service receives its image's stop signal, or SIGTERM", []string{"stop_signal"}},
}

// otherKeys adds a finding for each of the service's keys for which no translation step has added one.
func (s *service) otherKeys() {
	s.capabilities()
	for key, mode := range map[string]string{"pid": s.in.Pid, "ipc": s.in.Ipc, "uts": s.in.Uts, "cgroup": s.in.Cgroup, "userns_mode": s.in.UserNSMode} {
		switch {
		case mode == "", s.Report.has(s.in.Name, key):
		case mode == "host":
			s.refuse(key, hostAccessDenied)
		default:
			s.changed(key, "has no effect; each service has its own Linux namespaces")
		}
	}
	written := s.in
	if network, only := written.Networks["default"]; only && len(written.Networks) == 1 && network == nil {
		written.Networks = nil // compose-go added the default network; the user did not write it.
	}
	for _, key := range keysOf(written) {
		i := slices.IndexFunc(rules, func(r rule) bool { return slices.Contains(r.keys, key) })
		switch {
		case s.Report.has(s.in.Name, key):
		case slices.Contains(translated, key), key == "cap_add":
			s.Report.Add(Kept, s.in.Name, key, "")
		case i >= 0:
			s.Report.Add(rules[i].verdict, s.in.Name, key, rules[i].text)
		default:
			s.refuse(key, unknownKey)
		}
	}
}

const unknownKey = "Steading does not recognize this key: remove it"

// keysOf returns the compose keys that are set in a service or in a part of one. It reads the struct tags instead of marshaling the value,
// because compose-go's JSON encoding fails for some values, such as the path of an SSH key.
func keysOf(part any) (keys []string) {
	for _, field := range reflect.VisibleFields(reflect.TypeOf(part)) {
		value := reflect.ValueOf(part).FieldByIndex(field.Index)
		key, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		empty := (value.Kind() == reflect.Slice || value.Kind() == reflect.Map) && value.Len() == 0 && options == "omitempty"
		if !field.Anonymous && key != "-" && !value.IsZero() && !empty {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

var (
	// usualCapabilities lists the capabilities that every container has.
	usualCapabilities = []string{
		"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
	}
	// optionalCapabilities are commonly requested by software that usually runs without them.
	optionalCapabilities = []string{"IPC_LOCK", "NET_RAW", "SYS_NICE", "SYS_PTRACE", "SYS_RESOURCE"}
)

func (s *service) capabilities() {
	for _, written := range s.in.CapAdd {
		switch name := strings.TrimPrefix(strings.ToUpper(written), "CAP_"); {
		case slices.Contains(usualCapabilities, name):
		case slices.Contains(optionalCapabilities, name):
			s.changed("cap_add", "capability %s is not added", name)
		default:
			s.refuse("cap_add", "services may not have the capability %s: remove it", name)
		}
	}
}

// topKeys reports findings for the top-level keys.
func (t *translation) topKeys() {
	p, used := t.project, map[string]bool{}
	for _, s := range p.running() {
		for name := range s.Networks {
			used[name] = true
		}
	}
	if len(used) > 1 {
		t.Report.Add(Changed, "", "networks", "all services share one network")
	}
	for _, name := range slices.Sorted(maps.Keys(used)) {
		switch network := p.Networks[name]; {
		case bool(network.External):
			t.Report.Add(Changed, "", "networks", name+" contains only this environment's services")
		case network.Driver != "" && network.Driver != "bridge", len(network.Ipam.Config)+len(network.DriverOpts) > 0, network.EnableIPv6 != nil, network.EnableIPv4 != nil:
			t.Report.Add(Changed, "", "networks", "the driver and the IP addresses of "+name+" have no effect")
		case len(network.Labels) > 0:
			t.Report.Add(Changed, "", "networks", "the labels of "+name+" have no effect")
		}
	}
	if len(p.Jobs) > 0 {
		t.Report.Add(Changed, "", "jobs", "jobs do not run")
	}
}

// extensionKey is the compose extension for Steading's settings that have no standard compose key. Docker ignores it.
const extensionKey = "x-steading"

// extension decodes x-steading into a struct, and rejects unknown fields.
func (t *translation) extension(service string, all types.Extensions, into any, example string) {
	if all[extensionKey] == nil {
		return
	}
	raw, err := json.Marshal(all[extensionKey])
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	err = cmp.Or(err, decoder.Decode(into))
	if err == nil {
		return
	}
	problem := "the value is invalid"
	if field, isUnknown := strings.CutPrefix(err.Error(), "json: unknown field "); isUnknown { // The error has no type of its own.
		problem = "there is no field " + field
	}
	t.Report.Add(Refused, service, extensionKey, problem+": write it as "+example)
}
