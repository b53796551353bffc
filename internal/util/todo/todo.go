// Package todo writes and finds the comments with which an automatic fix marks work that it leaves to
// the user.
package todo

import "strings"

const marker = "# TODO(rollout-pin): "

// Comment returns a comment of one line, without a line break.
func Comment(text string) string { return marker + text }

// Item is a comment that Comment wrote.
type Item struct {
	Line int
	Text string
}

// Find lists the comments in a file.
func Find(source []byte) []Item {
	var items []Item
	for i, line := range strings.Split(string(source), "\n") {
		if text, found := strings.CutPrefix(strings.TrimSpace(line), marker); found {
			items = append(items, Item{Line: i + 1, Text: text})
		}
	}
	return items
}
