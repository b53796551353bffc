package nodepool

// Answer is a boolean that can be unknown, because evidence may be missing.
type Answer string

// The answers. The zero Answer counts as Unknown.
const (
	Yes     Answer = "yes"
	No      Answer = "no"
	Unknown Answer = "unknown"
)

// AnswerOf returns Yes for true and No for false.
func AnswerOf(b bool) Answer {
	if b {
		return Yes
	}
	return No
}

// merge returns the common value of two answers, or Unknown if they differ. An empty Answer is ignored.
func (a Answer) merge(b Answer) Answer {
	switch {
	case a == "":
		return b
	case b == "" || a == b:
		return a
	}
	return Unknown
}

// Fact is a value that may be unknown. Basis names its source, or says why it is unknown. A known fact
// with an empty Value means that the field or object is known to be absent.
type Fact struct {
	Value string `json:"value"`
	Known bool   `json:"known"`
	Basis string `json:"basis"`
}

func knownFact(value, basis string) Fact { return Fact{Value: value, Known: true, Basis: basis} }

func unknownFact(reason string) Fact { return Fact{Basis: reason} }

// Is reports whether the fact is known to have the value.
func (f Fact) Is(value string) bool { return f.Known && f.Value == value }

// Absent reports whether the value is known to be empty.
func (f Fact) Absent() bool { return f.Known && f.Value == "" }

// Set reports whether the fact is known and not empty.
func (f Fact) Set() bool { return f.Known && f.Value != "" }

func (a Answer) possibleValues() []bool {
	switch a {
	case Yes:
		return []bool{true}
	case No:
		return []bool{false}
	}
	return []bool{true, false}
}

func negate(answer Answer) Answer {
	switch answer {
	case Yes:
		return No
	case No:
		return Yes
	}
	return answer
}
