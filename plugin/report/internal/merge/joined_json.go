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

// WriteJSON encodes the report with empty lists of pools, and streams the pools from the shards'
// reports into those lists.
func (j *Joined) WriteJSON(w io.Writer) (err error) {
	var frame bytes.Buffer
	withoutPools := j.Explain
	withoutPools.Pools, withoutPools.ClusterPools = nil, nil
	if err := document.EncodeJSON(&frame, &withoutPools, "  "); err != nil {
		return err
	}
	head, rest, _ := strings.Cut(frame.String(), `"items": []`)
	between, tail, _ := strings.Cut(rest, `"pools": []`)

	readers := make([]*shardReader, len(j.shards))
	defer func() {
		for _, r := range readers {
			err = errors.Join(err, r.close())
		}
	}()
	out := bufio.NewWriterSize(w, 1<<16)
	write := func(text string) { _, _ = out.WriteString(text) } // Flush returns the first error

	nodePoolCount := slices.IndexFunc(j.Rows, func(r *explain.Row) bool { return r.Kind != document.NodePoolKind })
	if nodePoolCount < 0 {
		nodePoolCount = len(j.Rows)
	}
	for _, list := range []struct {
		before, name string
		shardOfRow   []int
	}{{head, "items", j.shardOfRow[:nodePoolCount]}, {between, "pools", j.shardOfRow[nodePoolCount:]}} {
		write(list.before + `"` + list.name + `": [`)
		for i, shard := range list.shardOfRow {
			if readers[shard] == nil {
				if readers[shard], err = j.shards[shard].reader(); err != nil {
					return err
				}
			}
			pool, err := readers[shard].next(list.name)
			if err != nil {
				return fmt.Errorf("%s: %w", j.shards[shard].name, err)
			}
			if i > 0 {
				write(",")
			}
			write("\n    ")
			write(string(pool))
		}
		if len(list.shardOfRow) > 0 {
			write("\n  ")
		}
		write("]")
	}
	write(tail)
	return out.Flush()
}

// shardReader reads the pools of a shard's report one by one.
type shardReader struct {
	io.Closer
	*json.Decoder
	// list is the key of the JSON array that is being read.
	list string
	text bytes.Buffer
}

func (p shardReport) reader() (*shardReader, error) {
	f, err := p.open()
	if err != nil {
		return nil, err
	}
	r := &shardReader{Closer: f, Decoder: json.NewDecoder(f)}
	_, err = r.Token() // the brace of the report
	return r, err
}

func (r *shardReader) close() error {
	if r == nil {
		return nil
	}
	return r.Close()
}

// next returns the next pool of a list, indented as in a report.
func (r *shardReader) next(list string) ([]byte, error) {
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
