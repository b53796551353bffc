package said

import "strconv"

// Source is the place where a report gives advice, and knows how a later line refers to that place.
type Source struct {
	reference string
	// exactReference is for a report in which reference fits several pieces of advice. It may be empty.
	exactReference string
}

// String returns the reference to the source.
func (s Source) String() string { return s.reference }

// Section is the part of a report that has the given heading or label.
func Section(title string) Source { return Source{reference: `see "` + title + `" above`} }

// PoolCause is the line below a pool that says why it is affected. Only a text about that pool may refer to it.
func PoolCause() Source { return Source{reference: "see its cause above"} }

// Entry is a finding, a note or a row. Its name is what a reader searches for, such as the id of a rule. The
// qualifier, such as "at new.yaml:3:7", tells entries of one name apart, and may be empty.
func Entry(name, qualifier string) Source {
	source := Source{reference: "as for " + name + " above"}
	if qualifier != "" {
		source.exactReference = "as for " + name + " " + qualifier + " above"
	}
	return source
}

// Step is an item of the numbered list of edits for a Cluster.
func Step(number int, cluster string) Source {
	step := "see step " + strconv.Itoa(number)
	return Source{reference: step + " above", exactReference: step + " for " + cluster + " above"}
}

// referent is the advice that a reader finds by following a reference.
type referent struct {
	text        string
	isAmbiguous bool
}

func (r *Record) addReferents(text string, source Source) {
	for _, reference := range []string{source.reference, source.exactReference} {
		earlier, isTaken := r.referents[reference]
		r.referents[reference] = referent{text: text, isAmbiguous: isTaken && (earlier.isAmbiguous || earlier.text != text)}
	}
}

// referenceTo returns the shortest words that lead only to the advice of a source, if there are any.
func (r *Record) referenceTo(source Source) (string, bool) {
	for _, reference := range []string{source.reference, source.exactReference} {
		if reference != "" && !r.referents[reference].isAmbiguous {
			return reference, true
		}
	}
	return "", false
}
