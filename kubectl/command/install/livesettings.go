package install

import (
	"context"
	"encoding/json"
	"errors"
	"maps"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/client"
)

// fields holds the fields of a JSON object, including those that are unknown to this plugin.
type fields map[string]json.RawMessage

// A providerConfig is the ClusterProviderConfig of any provider.
type providerConfig struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     fields            `json:"spec"`
}

const backupProvider = "backup"

// chartManager is the field manager of the chart's hook.
const chartManager = "steading-chart"

// readConfigs reads the ClusterProviderConfigs that exist.
func (at *cluster) readConfigs(ctx context.Context, c *client.Client) error {
	at.configs = map[string]providerConfig{}
	for _, provider := range []string{"runtime", "forgejo", "engine", backupProvider} {
		found, err := list[providerConfig](ctx, c, defaultConfigOf(provider))
		if err != nil {
			return err
		}
		if len(found) > 0 {
			at.configs[provider] = found[0]
		}
	}
	return nil
}

// storeSetting is the field of provider-backup's settings that the chart derives from the value objectStore.
const storeSetting = "objectStore"

// settingsOf returns the value settings.PROVIDER. It is empty if the values have none.
func settingsOf(values []byte, provider string) fields {
	var v struct {
		Settings map[string]fields `json:"settings"`
	}
	_ = json.Unmarshal(values, &v) // Ignore the error: [edit] reports invalid values.
	all := fields{}
	maps.Copy(all, v.Settings[provider])
	maps.DeleteFunc(all, func(_ string, value json.RawMessage) bool { return string(value) == "null" })
	return all
}

// replaceSettings replaces fields of the value settings.PROVIDER. A nil field is removed.
func replaceSettings(values []byte, provider string, replaced fields) ([]byte, error) {
	if len(replaced) == 0 {
		return values, nil
	}
	removed := fields{}
	for name := range replaced {
		removed[name] = nil
	}
	for _, change := range []fields{removed, replaced} { // A single merge patch would keep the nested fields.
		patch, err := json.Marshal(map[string]map[string]fields{"settings": {provider: change}})
		if err == nil {
			values, err = jsonpatch.MergePatch(values, patch)
		}
		if err != nil {
			return nil, err
		}
	}
	return values, nil
}

// merge applies JSON merge patches to the fields.
func (f fields) merge(patches ...fields) (merged fields, _ error) {
	all, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	for _, p := range patches {
		patch, err := json.Marshal(p)
		if err == nil {
			all, err = jsonpatch.MergePatch(all, patch)
		}
		if err != nil {
			return nil, err
		}
	}
	err = json.Unmarshal(all, &merged)
	return merged, err
}

// currentValues returns the values that describe the running platform. They differ from Helm's newest revision in two ways:
//
//   - The values of a failed revision are discarded, because they may be the cause of the failure.
//   - The live settings take precedence. Otherwise the next upgrade would restore a revoked recipient, or a former bucket.
func (at *cluster) currentValues() ([]byte, error) {
	last, current := at.steading, at.steading.Values
	if last.Failed() && last.DeployedValues != nil {
		current = last.DeployedValues
	}
	if last.Unfinished() { // The next run resumes the revision.
		return current, nil
	}
	for provider, config := range at.configs {
		changed, err := config.changedSince(settingsOf(current, provider), settingsOf(last.Values, provider))
		if err != nil {
			return nil, err
		}
		switch {
		case last.Failed() && provider == backupProvider: // Keep what the failed run has applied, because backups may have used it.
			for name := range settingsOf(last.Values, provider) {
				changed[name] = config.Spec[name]
			}
			for name := range settingsOf(current, provider) {
				changed[name] = config.Spec[name]
			}
		case last.DeployedValues == nil:
			continue
		}
		delete(changed, storeSetting)
		current, err = replaceSettings(current, provider, changed)
		if err != nil {
			return nil, err
		}
	}
	return current, nil
}

// changedSince returns the live value of each deployed field that has been changed without the chart. attempted holds the fields of Helm's
// newest revision, which the chart may have applied too.
func (c providerConfig) changedSince(deployed, attempted fields) (fields, error) {
	changed, byHand := fields{}, c.handWritten()
	for name, value := range deployed {
		asDeployed, err1 := c.has(name, value)
		asAttempted, err2 := c.has(name, attempted[name])
		if err := errors.Join(err1, err2); err != nil {
			return nil, err
		}
		// A failed revision also repeats the changes that were made by hand before it.
		byChart := asAttempted && c.Spec[name] != nil && byHand[name] == nil
		if !asDeployed && !byChart {
			changed[name] = c.Spec[name]
		}
	}
	return changed, nil
}

// has reports whether a field of the spec has a value. The field may have further nested fields, such as defaults.
func (c providerConfig) has(name string, value json.RawMessage) (bool, error) {
	if value == nil || c.Spec[name] == nil {
		return value == nil && c.Spec[name] == nil, nil
	}
	merged, err := fields{name: c.Spec[name]}.merge(fields{name: value})
	return err == nil && jsonpatch.Equal(merged[name], c.Spec[name]), err
}

// plannedBackups returns provider-backup's settings as they will be after Helm has applied the plan's values. The chart's hook uses
// server-side apply, which keeps the fields that an operator has set by hand.
func (p *plan) plannedBackups() (s backupSettings, err error) {
	ours, live := p.steading(), fields{}
	maps.Copy(live, p.at.configs[backupProvider].Spec)
	applied, next := settingsOf(ours.Last.Values, backupProvider), settingsOf(ours.Values, backupProvider)
	if ours.Last.Unfinished() {
		applied, err = settingsOf(ours.Last.DeployedValues, backupProvider).merge(applied)
		if err != nil {
			return s, err
		}
	}
	changes, err := difference(applied, next)
	if err != nil {
		return s, err
	}
	planned, err := live.merge(changes, next)
	if err != nil {
		return s, err
	}
	text, err := json.Marshal(planned)
	if err != nil {
		return s, err
	}
	err = json.Unmarshal(text, &s)
	return s, err
}

// difference returns the JSON merge patch that turns one object into another.
func difference(from, to any) (patch fields, _ error) {
	before, err1 := json.Marshal(from)
	after, err2 := json.Marshal(to)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	text, err := jsonpatch.CreateMergePatch(before, after)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &patch)
	return patch, err
}

// handWritten returns the fields of the spec that a client other than the chart's hook has written, in whole or in part.
func (c providerConfig) handWritten() fields {
	own, ofChart := fields{}, fields{}
	for _, entry := range c.Metadata.ManagedFields {
		var owned struct {
			Spec fields `json:"f:spec"`
		}
		if entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned) != nil {
			continue
		}
		to := own
		if entry.Manager == chartManager {
			to = ofChart
		}
		for name, value := range c.Spec {
			if owned.Spec["f:"+name] != nil {
				to[name] = value
			}
		}
	}
	if ofChart["runtimeChart"] != nil { // Each upgrade changes its version.
		delete(own, "runtimeChart")
	}
	delete(own, storeSetting)
	return own
}
