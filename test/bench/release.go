package main

import (
	"context"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
)

// releaseParts returns the benchmarks of an earlier release. They leave this tree's figures unchanged.
func (o *options) releaseParts() []part {
	return []part{
		{name: onlyImages, measure: func(ctx context.Context, r *figures.Run) error {
			release := r.OfRelease(o.Release)
			measured := &figures.Run{Images: release.Images}
			err := o.measureImages(ctx, measured)
			release.Images = measured.Images
			if err == nil && release.Images != nil {
				release.Images.Versions["Steading"] = o.Release
			}
			return err
		}},
		{name: onlyChanges, measure: func(ctx context.Context, r *figures.Run) error {
			return o.withChangeRun(ctx, func(c *changeRun) (err error) {
				c.circumstances.Versions["Steading"] = o.Release
				r.OfRelease(o.Release).Changes, err = c.measureRelease(ctx, o.Changes.Rounds)
				return err
			})
		}},
		{name: onlySync, measure: func(ctx context.Context, r *figures.Run) error {
			measured := &figures.Run{}
			if err := o.measureSync(ctx, measured); err != nil || measured.Sync == nil {
				return err
			}
			measured.Sync.Versions["Steading"] = o.Release
			r.OfRelease(o.Release).Sync = measured.Sync
			return nil
		}},
		{name: onlyBurst, measure: o.withSimulatedPods(func(ctx context.Context, p *platform.Platform, r *figures.Run) error {
			b, c, err := o.warmBench(ctx, p)
			if err != nil {
				return err
			}
			burst, err := b.platformBurst(ctx, o.Burst)
			c.Versions["Steading"] = o.Release
			c.Machine.LoadAtEnd = loadAverage()
			r.OfRelease(o.Release).Burst = &figures.ReleaseBurst{Circumstances: c, Burst: burst}
			return err
		})},
		{name: onlyDatabase, measure: o.measureDatabase},
	}
}
