package onboard

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// logInterval is how often progress is printed when the output is not a terminal.
const logInterval = 10 * time.Second

// Progress shows how many commits are replayed: as a bar on a terminal, and as lines elsewhere.
type Progress struct {
	out         io.Writer
	bar         *progressbar.ProgressBar
	done, total int
	logged      time.Time
}

// NewProgress announces the replay.
func NewProgress(out io.Writer, total int) *Progress {
	p := &Progress{out: out, total: total, logged: time.Now()}
	if total == 0 {
		return p
	}
	text := "Replaying " + plural.Count(total, "commit")
	if file, ok := out.(*os.File); ok && term.IsTerminal(int(file.Fd())) {
		p.bar = progressbar.NewOptions(total, progressbar.OptionSetWriter(out), progressbar.OptionSetDescription(text),
			progressbar.OptionShowCount(), progressbar.OptionSetRenderBlankState(true), progressbar.OptionClearOnFinish())
	} else {
		fmt.Fprintln(out, text+"...")
	}
	return p
}

// Step counts a commit.
func (p *Progress) Step() {
	p.done++
	if p.bar != nil {
		_ = p.bar.Set(p.done) // Drawing errors do not matter.
	} else if time.Since(p.logged) >= logInterval {
		p.logged = time.Now()
		fmt.Fprintf(p.out, "%d of %d\n", p.done, p.total)
	}
}

// Stop removes the bar.
func (p *Progress) Stop() {
	if p.bar != nil {
		_ = p.bar.Finish()
	}
}
