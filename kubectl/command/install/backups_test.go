package install

import "testing"

const handWrittenBucket = `items: [{spec: {keysSecretRef: {name: keys},
 destination: {endpoint: "https://old.example.com", bucket: by-hand, prefix: folder, region: north, credentialsSecretRef: {name: old}}}}]`

func TestThePlanShowsTheClustersBucketUnlessTheValuesNameOne(t *testing.T) {
	at := installed(t).with(answers{backupConfigs: handWrittenBucket})
	for given, want := range map[string]string{`{}`: "by-hand", `{maxParts: 1000}`: "by-hand", `{bucket: from-values}`: "from-values"} {
		at.want(t, "install --dry-run -f "+file(t, "settings: {backup: {destination: "+given+"}}"), "to the bucket "+want+"/folder")
	}
}

func TestAnotherServerDoesNotInheritTheFormerSettings(t *testing.T) {
	setCredential(t, "id", "key")
	at := installed(t).with(answers{backupConfigs: handWrittenBucket, secretList: "items: [{metadata: {name: keys}}]"})
	const move = "install --version 0.9.0 --bucket https://new.example.com/backups"
	at.want(t, move+" --dry-run", "to the bucket backups at https://new.example.com", "Remove the former bucket's prefix, region from")
	at.want(t, move+" --dry-run --bucket-region south", "Remove the former bucket's prefix from")
	at.want(t, move+" --print values", "earlierDestinations: - bucket: by-hand", "prefix: folder region: north")
}

func TestLiveBackupSettingsSurviveAnUpgrade(t *testing.T) {
	values := k3s.values(t, first+" -f "+file(t, "settings: {backup: {recipients: [age1kept, age1revoked], maxPause: 1m}}"))
	at := installed(t).with(answers{
		ourRelease:    revision{version: "0.9.0", values: values, tested: true}.list(t),
		backupConfigs: "items: [{spec: {recipients: [age1kept], maxPause: 1m, maxRestore: 6h}}]",
	})
	at.want(t, "install", "Nothing was changed")
	at.want(t, "install --version 0.9.0 --print values", "age1kept", "maxPause: 1m", "!age1revoked", "!maxRestore")
}

func setCredential(t *testing.T, id, key string) {
	t.Helper()
	t.Setenv("AWS_ACCESS_KEY_ID", id)
	t.Setenv("AWS_SECRET_ACCESS_KEY", key)
	t.Setenv("AWS_SESSION_TOKEN", "")
}
