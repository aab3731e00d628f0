package platform

import (
	"fmt"
	"time"

	"github.com/steading-dev/steading/local/console"
)

// logDetail reports a detail, which make up writes to its log.
func (p *Platform) logDetail(text string) {
	p.reporting.Lock()
	defer p.reporting.Unlock()
	p.report(console.Line{Text: text, Detail: true})
}

// announce reports a line that make up prints.
func (p *Platform) announce(text string) {
	p.reporting.Lock()
	defer p.reporting.Unlock()
	p.report(console.Line{Text: text})
}

// done announces that a step has succeeded.
func (p *Platform) done(step string) { p.finish("Ready", step) }

func (p *Platform) finish(result, step string) {
	if !p.options.Gradual {
		return
	}
	p.reporting.Lock()
	defer p.reporting.Unlock()
	p.finished++
	p.report(console.Line{Text: fmt.Sprintf("[%d/%d] %s: %s (%s)", p.finished, p.steps, result, step, p.elapsed().Round(time.Second))})
}

// report passes a line to the Progress and Console callbacks. The caller must hold p.reporting.
func (p *Platform) report(l console.Line) {
	if p.options.Progress != nil {
		p.options.Progress(fmt.Sprintf("%6.1fs  %s", p.elapsed().Seconds(), l.Text))
	}
	if p.options.Console != nil {
		p.options.Console(l)
	}
}

// elapsed returns the time since the start, or since the last [Platform.Install].
func (p *Platform) elapsed() time.Duration { return time.Since(*p.began.Load()) }
