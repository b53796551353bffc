// Package placement says where the text and Markdown reports of `check` show a note. JSON has every note.
package placement

// Place is a part of a report.
type Place int

const (
	// Notes is the section of that name, which has a note by default.
	Notes Place = iota
	// WideNotes is the same section, but only with -o wide.
	WideNotes
	// BelowPools is directly below the pools that roll.
	BelowPools
)

// Holder is embedded in a report. It exports nothing, since reports are public API.
type Holder struct{ byIndex map[int]Place }

func (h *Holder) placements() *Holder { return h }

// Report is a document that embeds a Holder.
type Report interface{ placements() *Holder }

// Set gives a place to the report's note at an index.
func Set(report Report, index int, place Place) {
	h := report.placements()
	if h.byIndex == nil {
		h.byIndex = map[int]Place{}
	}
	h.byIndex[index] = place
}

// Of returns the place of the report's note at an index.
func Of(report Report, index int) Place { return report.placements().byIndex[index] }
