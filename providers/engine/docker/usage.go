package docker

import (
	"context"
	"encoding/json"
	"time"

	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Usage reads a container's statistics.
func (e *Engine) Usage(ctx context.Context, id string) (engine.Usage, error) {
	var stats container.StatsResponse
	got, err := e.api.ContainerStats(ctx, id, moby.ContainerStatsOptions{})
	if err == nil {
		defer got.Body.Close() //nolint:errcheck // The body is only read.
		err = json.NewDecoder(got.Body).Decode(&stats)
	}
	memory := stats.MemoryStats
	return engine.Usage{
		CPUSeconds: float64(stats.CPUStats.CPUUsage.TotalUsage) / float64(time.Second),
		Memory:     memory.Usage - min(memory.Usage, memory.Stats["inactive_file"]),
	}, failure(ctx, err, "read the container's statistics")
}
