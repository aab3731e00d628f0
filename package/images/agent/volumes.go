package main

import (
	"context"
	"encoding/json"
	"os"
	"time"

	"github.com/steading-dev/steading/agent/redissave"
	"github.com/steading-dev/steading/agent/volumeusage"
)

// saveTimeout limits the wait for a Redis server's snapshot.
const saveTimeout = time.Minute

func saveKeys(ctx context.Context, port, dir string) error {
	ctx, cancel := context.WithTimeout(ctx, saveTimeout)
	defer cancel()
	result, err := redissave.Local(port, dir).Save(ctx)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(result)
}

// reportFailedVolume writes a volume that rejects writes to the termination message, unless a hook has written its failure there. The
// provider cannot measure the volumes of a container that has exited.
func reportFailedVolume() {
	written, _ := os.ReadFile(terminationLog) // On error, the write fails too.
	if v, found := volumeusage.Failed(); found && len(written) == 0 {
		_ = os.WriteFile(terminationLog, []byte(v.String()), 0o600) // On error, the status has only the exit code.
	}
}
