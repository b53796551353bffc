package fetch

import (
	"bytes"
	"os"
	"path/filepath"
)

// Summary returns the data that StoreSummary cached under a key, or nil if it is missing or damaged.
func (c *Client) Summary(key string) []byte {
	if c.cache.dir == "" {
		return nil
	}
	data, err := os.ReadFile(c.cache.summaryPath(key))
	if err != nil {
		return nil
	}
	sum, entry, _ := bytes.Cut(data, []byte("\n"))
	if string(sum) != checksum(key, entry) {
		return nil
	}
	return entry
}

// StoreSummary caches a summary of a release's content. A write error is ignored, as it only costs time.
func (c *Client) StoreSummary(key string, entry []byte) {
	_ = c.cache.write(c.cache.summaryPath(key), append([]byte(checksum(key, entry)+"\n"), entry...))
}

func (c cache) summaryPath(key string) string {
	return filepath.Join(c.dir, "releases", digestOf([]byte(key)))
}

// checksum covers the key, so that an entry under another name counts as damaged.
func checksum(key string, entry []byte) string { return digestOf(append([]byte(key), entry...)) }
