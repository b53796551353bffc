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

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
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

	nodePoolCount := slices.IndexFunc(j.Rows, func(r *explain.Line) bool { return r.Kind != document.NodePoolKind })
	if nodePoolCount < 0 {
		nodePoolCount = len(j.Rows)
	}

	c := &poolCopier{out: bufio.NewWriterSize(w, 1<<16), shards: j.shards, readers: make([]*shardReader, len(j.shards))}
	defer func() {
		for _, r := range c.readers {
			err = errors.Join(err, r.close())
		}
	}()

	// A report has its NodePools under "items", and the pools of Cluster API under "pools".
	c.write(head)
	if err := c.copyList("items", j.shardOfRow[:nodePoolCount]); err != nil {
		return err
	}
	c.write(between)
	if err := c.copyList("pools", j.shardOfRow[nodePoolCount:]); err != nil {
		return err
	}
	c.write(tail)
	return c.out.Flush()
}

// poolCopier copies pools from the reports of shards into the joined report.
type poolCopier struct {
	out    *bufio.Writer
	shards []shardReport
	// readers has an entry for each shard, which is nil until its first pool is needed.
	readers []*shardReader
}

func (c *poolCopier) write(text string) { _, _ = c.out.WriteString(text) } // Flush returns the first error.

// copyList writes a JSON key with its array of pools. Each element of shardOfRow says which shard supplies
// the next pool. That is enough, because a shard's report has its pools in the order of the joined one.
func (c *poolCopier) copyList(key string, shardOfRow []int) error {
	c.write(`"` + key + `": [`)
	for i, shard := range shardOfRow {
		pool, err := c.nextPool(shard, key)
		if err != nil {
			return err
		}
		if i > 0 {
			c.write(",")
		}
		c.write("\n    ")
		c.write(string(pool))
	}
	if len(shardOfRow) > 0 {
		c.write("\n  ")
	}
	c.write("]")
	return nil
}

func (c *poolCopier) nextPool(shard int, key string) (pool []byte, err error) {
	if c.readers[shard] == nil {
		if c.readers[shard], err = c.shards[shard].reader(); err != nil {
			return nil, err
		}
	}
	if pool, err = c.readers[shard].next(key); err != nil {
		return nil, fmt.Errorf("%s: %w", c.shards[shard].name, err)
	}
	return pool, nil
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
	if err := r.skipTo(list); err != nil {
		return nil, err
	}
	var raw json.RawMessage
	if err := r.Decode(&raw); err != nil {
		return nil, err
	}
	r.text.Reset()
	err := json.Indent(&r.text, raw, "    ", "  ")
	return r.text.Bytes(), err
}

// skipTo advances to the first element of the array with the given key, unless it is already being read.
func (r *shardReader) skipTo(list string) error {
	var skipped json.RawMessage
	for r.list != list {
		key, err := r.Token()
		if err != nil {
			return err
		}
		switch key {
		case json.Delim(']'): // the end of the previous list
		case list:
			r.list = list
			_, err = r.Token() // the opening bracket
		default:
			err = r.Decode(&skipped)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
