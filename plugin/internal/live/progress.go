package live

import (
	"io"
	"os"
	"sync"
	"time"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// progressDelay is how long a read may take before progress is shown.
const progressDelay = time.Second

const redrawInterval = 250 * time.Millisecond

// Progress shows on a terminal how many objects came in. It is silent elsewhere.
type Progress struct {
	mu    sync.Mutex
	timer *time.Timer
	bar   *progressbar.ProgressBar
	count int
	ended bool
}

// NewProgress returns a Progress that appears after progressDelay, if w is a terminal.
func NewProgress(w io.Writer, text string) *Progress {
	p := &Progress{}
	file, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return p
	}
	p.timer = time.AfterFunc(progressDelay, func() { p.show(w, display.Clean(text)) })
	return p
}

func (p *Progress) show(w io.Writer, text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended {
		return
	}
	p.bar = progressbar.NewOptions(-1, progressbar.OptionSetWriter(w), progressbar.OptionSetDescription(text),
		progressbar.OptionShowCount(), progressbar.OptionSetItsString("objects"), progressbar.OptionThrottle(redrawInterval), progressbar.OptionClearOnFinish())
	_ = p.bar.Set(p.count) // a display error does not matter
}

// Add counts objects. It does nothing on a nil Progress.
func (p *Progress) Add(objects int) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.count += objects
	if p.bar != nil {
		_ = p.bar.Set(p.count)
	}
}

// Stop removes what is shown.
func (p *Progress) Stop() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ended = true
	if p.timer != nil {
		p.timer.Stop()
	}
	if p.bar != nil {
		_ = p.bar.Finish()
	}
}
