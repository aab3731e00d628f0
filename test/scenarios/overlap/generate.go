package overlap

import (
	"math/rand/v2"
	"slices"
)

// checkEvery is the number of operations between two quiet points.
const checkEvery = 42

// deck holds the verbs in their proportions. The generator shuffles it instead of drawing each verb independently, so that every script
// uses all verbs, and has a similar number of the slow transfers. Each stop is followed by a start, and addVolume removes a volume that
// already exists.
var deck = slices.Concat(
	slices.Repeat([]verb{write}, 22),
	slices.Repeat([]verb{change}, 22),
	slices.Repeat([]verb{deletePod}, 18),
	slices.Repeat([]verb{addVolume}, 12),
	slices.Repeat([]verb{crash, stop, resize}, 6),
	slices.Repeat([]verb{backup, cancel, deleteProvider}, 2),
	[]verb{restore, clone},
)

// Generate returns a random script with at least the given number of operations. The same arguments always give the same script.
func Generate(seed uint64, operations int) Script {
	g := &generator{random: rand.New(rand.NewPCG(seed, 0)), volumes: map[string]bool{}}
	g.add(backup, "")
	var order []int
	for nextCheck := checkEvery; g.operations < operations; order = order[1:] {
		if g.operations >= nextCheck {
			g.add(check, "")
			nextCheck += checkEvery
		}
		if len(order) == 0 {
			order = g.random.Perm(len(deck))
		}
		g.expand(deck[order[0]])
	}
	if g.stopped {
		g.add(start, "") // The data of a stopped environment cannot be checked.
	}
	g.add(check, "")
	g.add(rename, "")
	return g.script
}

type generator struct {
	random     *rand.Rand
	script     Script
	operations int
	stopped    bool
	volumes    map[string]bool
}

// expand adds the steps for one verb of the deck.
func (g *generator) expand(v verb) {
	if g.stopped && (v == stop || v == deletePod || g.random.IntN(4) == 0) {
		g.add(start, "")
		g.stopped = false
	}
	argument := pick(g.random, arguments[v]...)
	switch v {
	case stop:
		g.stopped = true
	case addVolume:
		if g.volumes[argument] {
			v = removeVolume
		}
		g.volumes[argument] = v == addVolume
	case cancel:
		g.expand(pick(g.random, backup, restore))
	default:
	}
	g.add(v, argument)
	if v == backup || v == restore {
		g.add(await, pick(g.random, "started", "paused", "halfway"))
	}
}

func (g *generator) add(v verb, argument string) {
	step := Step{v, argument}
	g.script = append(g.script, step)
	if step.isOperation() {
		g.operations++
	}
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }
