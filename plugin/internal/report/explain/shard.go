package explain

import "fmt"

// Shard is one part of a run that is split over several processes. Index counts from 1.
type Shard struct{ Index, Of int }

// ParseShard parses an index and a count, such as "3/100".
func ParseShard(text string) (Shard, error) {
	var s Shard
	if n, err := fmt.Sscanf(text, "%d/%d", &s.Index, &s.Of); n != 2 || err != nil || s.String() != text || s.Index < 1 || s.Index > s.Of {
		return Shard{}, fmt.Errorf("%q: use I/N with I from 1 to N", text)
	}
	return s, nil
}

// String returns a text such as "3/100".
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Of) }

// MarshalText writes it as in JSON reports.
func (s Shard) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (s *Shard) UnmarshalText(text []byte) (err error) {
	*s, err = ParseShard(string(text))
	return err
}
