package merge

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// MarshalJSON writes what one run over everything would have written.
func (j *Joined) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	err := j.WriteJSON(&b)
	return b.Bytes(), err
}

// WriteJSON copies the pools of the shards.
func (j *Joined) WriteJSON(w io.Writer) (err error) {
	var frame bytes.Buffer
	whole := j.Explain
	whole.Pools, whole.ClusterPools = nil, nil
	if err := document.EncodeJSON(&frame, &whole, "  "); err != nil {
		return err
	}
	head, rest, _ := strings.Cut(frame.String(), `"items": []`)
	between, tail, _ := strings.Cut(rest, `"pools": []`)
	readers := make([]*partReader, len(j.parts))
	defer func() {
		for _, r := range readers {
			err = errors.Join(err, r.close())
		}
	}()
	out := bufio.NewWriterSize(w, 1<<16)
	write := func(text string) { _, _ = out.WriteString(text) } // Flush returns the first error
	own := slices.IndexFunc(j.Rows, func(r *explain.Row) bool { return r.Kind != document.NodePoolKind })
	if own < 0 {
		own = len(j.Rows)
	}
	for _, list := range []struct {
		before, name string
		order        []int
	}{{head, "items", j.order[:own]}, {between, "pools", j.order[own:]}} {
		write(list.before + `"` + list.name + `": [`)
		for i, n := range list.order {
			if readers[n] == nil {
				if readers[n], err = j.parts[n].reader(); err != nil {
					return err
				}
			}
			pool, err := readers[n].next(list.name)
			if err != nil {
				return fmt.Errorf("%s: %w", j.parts[n].name, err)
			}
			if i > 0 {
				write(",")
			}
			write("\n    ")
			write(string(pool))
		}
		if len(list.order) > 0 {
			write("\n  ")
		}
		write("]")
	}
	write(tail)
	return out.Flush()
}

// partReader gives the pools of a shard one by one.
type partReader struct {
	io.Closer
	*json.Decoder
	// list is the one that is being read.
	list string
	text bytes.Buffer
}

func (p part) reader() (*partReader, error) {
	f, err := p.open()
	if err != nil {
		return nil, err
	}
	r := &partReader{Closer: f, Decoder: json.NewDecoder(f)}
	_, err = r.Token() // the brace of the report
	return r, err
}

func (r *partReader) close() error {
	if r == nil {
		return nil
	}
	return r.Close()
}

// next is the next pool of a list, indented as in a report.
func (r *partReader) next(list string) ([]byte, error) {
	var raw json.RawMessage
	for r.list != list {
		key, err := r.Token()
		if err != nil {
			return nil, err
		}
		switch key {
		case json.Delim(']'): // the end of another list
		case list:
			r.list = list
			if _, err := r.Token(); err != nil {
				return nil, err
			}
		default:
			if err := r.Decode(&raw); err != nil {
				return nil, err
			}
		}
	}
	if err := r.Decode(&raw); err != nil {
		return nil, err
	}
	r.text.Reset()
	err := json.Indent(&r.text, raw, "    ", "  ")
	return r.text.Bytes(), err
}
