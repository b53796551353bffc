package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noteRole says how the text report may abbreviate one of Check.Notes.
type noteRole int

const (
	noteAlwaysShown   noteRole = iota
	noteLikePrevious           // It says the same as the previous note, about another object.
	noteAboutSchema            // It says that objects could not be validated.
	noteAboutUnpruned          // It says what to do about a pool that Argo CD leaves running.
)

// NotePlace is a part of the text and Markdown reports. JSON has every note.
type NotePlace int

const (
	// InNotes is the section Notes, which has a note by default.
	InNotes NotePlace = iota
	// InWideNotes is the same section, but only with -o wide.
	InWideNotes
	// BelowPools is directly below the pools that roll.
	BelowPools
)

// AddNotesAt is AddNotes for another place.
func (d *Check) AddNotesAt(place NotePlace, series []string) {
	if d.notePlaces == nil {
		d.notePlaces = map[int]NotePlace{}
	}
	for i := range series {
		d.notePlaces[len(d.Notes)+i] = place
	}
	d.AddNotes(series)
}

// PoolNotes returns the notes that belong directly below the pools.
func (d *Check) PoolNotes(style display.Style) []string {
	var notes []string
	for i, note := range d.Notes {
		if d.notePlaces[i] == BelowPools {
			notes = append(notes, note)
		}
	}
	return firstOfSeries(notes, style)
}

// AddNotes adds a series of notes that say the same of different objects. Reports for people
// show only the first few of a series.
func (d *Check) AddNotes(series []string) { d.addSeries(series, nil) }

func (d *Check) addSeries(series, aboutUnpruned []string) {
	role := noteAlwaysShown
	for _, note := range series {
		if slices.Contains(aboutUnpruned, note) {
			d.addNote(note, noteAboutUnpruned)
			continue
		}
		d.addNote(note, role)
		role = noteLikePrevious
	}
}

func (d *Check) addSchemaNotes(notes []string) {
	for _, note := range notes {
		d.addNote(note, noteAboutSchema)
	}
}

func (d *Check) addNote(note string, role noteRole) {
	if d.noteRoles == nil {
		d.noteRoles = map[int]noteRole{}
	}
	d.noteRoles[len(d.Notes)] = role
	d.Notes = append(d.Notes, note)
}

// abbreviatedNotes returns Check.Notes, with each series cut to --limit.
func (d *Check) abbreviatedNotes(style display.Style) []string {
	// A run that passes must say what it did not examine. One that fails has more urgent things to say.
	withSchemaNotes := style.Wide || !VerdictOf(d).failsByFinding()
	return lists.FlatMap(d.notesBySeries(style, withSchemaNotes), func(series []string) []string { return firstOfSeries(series, style) })
}

func firstOfSeries(series []string, style display.Style) []string {
	isLimited := style.Limit > 0 && !style.Wide
	if more := len(series) - style.Limit; isLimited && more > 1 {
		return append(series[:style.Limit:style.Limit], "And "+display.Thousands(more)+" more like these (--limit 0 lists all).")
	}
	return series
}

// notesBySeries groups the notes by the AddNotes call that added them. Any other note forms its own
// group.
func (d *Check) notesBySeries(style display.Style, withSchemaNotes bool) [][]string {
	var groups [][]string
	for i, note := range d.Notes {
		if place := d.notePlaces[i]; place == BelowPools || (place == InWideNotes && !style.Wide) {
			continue
		}
		switch d.noteRoles[i] {
		case noteAlwaysShown:
			groups = append(groups, []string{note})
		case noteLikePrevious:
			last := len(groups) - 1
			groups[last] = append(groups[last], note)
		case noteAboutUnpruned: // NextSteps has it.
		case noteAboutSchema:
			if withSchemaNotes {
				groups = append(groups, []string{note})
			}
		}
	}
	return groups
}
