// Package terminal gives tests a pseudo-terminal. It skips them on systems other than Linux.
package terminal

import (
	"errors"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Terminal records what a program writes to its Device.
type Terminal struct {
	Device *os.File

	t *testing.T
	// drained is closed when all output has been recorded.
	drained chan struct{}
	mutex   sync.Mutex
	output  []byte
}

// Open returns a terminal of the given size.
func Open(t *testing.T, columns, rows int) *Terminal {
	t.Helper()
	screen, device, err := open()
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip("the test needs a pseudo-terminal of Linux")
	}
	require.NoError(t, err)
	t.Cleanup(func() { device.Close() })

	term := &Terminal{Device: device, t: t, drained: make(chan struct{})}
	go term.record(screen)
	term.Resize(columns, rows)
	return term
}

func (term *Terminal) record(screen *os.File) {
	defer close(term.drained)
	defer screen.Close()
	chunk := make([]byte, 4096)
	for {
		n, err := screen.Read(chunk)
		term.mutex.Lock()
		term.output = append(term.output, chunk[:n]...)
		term.mutex.Unlock()
		if err != nil { // Linux reports the end of the output as EIO.
			return
		}
	}
}

// Resize changes the size that the terminal reports.
func (term *Terminal) Resize(columns, rows int) {
	term.t.Helper()
	require.NoError(term.t, setSize(term.Device, columns, rows))
}

// Echoes reports whether the terminal shows what a user types.
func (term *Terminal) Echoes() bool {
	term.t.Helper()
	on, err := echoes(term.Device)
	require.NoError(term.t, err)
	return on
}

// Output returns what has arrived so far, with all control sequences.
func (term *Terminal) Output() string {
	term.mutex.Lock()
	defer term.mutex.Unlock()
	return string(term.output)
}

// Close returns the whole output. Call it after the program has ended.
func (term *Terminal) Close() string {
	term.t.Helper()
	require.NoError(term.t, term.Device.Close())
	<-term.drained
	return term.Output()
}

var colorSequence = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// Plain removes colors, and the carriage return that a terminal adds to each line.
func Plain(output string) string {
	return strings.ReplaceAll(colorSequence.ReplaceAllString(output, ""), "\r\n", "\n")
}
