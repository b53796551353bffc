package flow

// Form is the encoding in which a value holds the bootstrap payload (var.bootstrap_data). It is a bit
// set, because the branches of a conditional may differ.
//
// If var.s is the payload:
//
//	var.s                               AsGiven
//	base64encode(var.s)                 Twice
//	"payload: ${var.s}"                 Mixed
//	base64encode("payload: ${var.s}")   MixedBase64
//	replace(var.s, "one", "1")          Mixed | Edited
type Form uint8

// The forms.
const (
	// AsGiven is the input itself: base64 of the payload.
	AsGiven Form = 1 << iota
	// Text is the decoded payload.
	Text
	// Twice is base64 of base64.
	Twice
	// Mixed is a larger text that contains the payload. MixedBase64 is base64 of such a text.
	Mixed
	MixedBase64
	// Hashed is a digest.
	Hashed
	// Edited marks text that was parsed or changed on the way.
	Edited
	// Cut marks pieces of the payload that may still be put together again.
	Cut
)

// formTransition maps each form to the form after an operation. Forms that are not listed stay.
type formTransition map[Form]Form

var (
	encodingAfterBase64    = formTransition{Text: AsGiven, AsGiven: Twice, Mixed: MixedBase64, MixedBase64: Twice}
	encodingAfterDecoding  = formTransition{AsGiven: Text, Twice: AsGiven, MixedBase64: Mixed}
	encodingAfterHashing   = formTransition{Text: Hashed, AsGiven: Hashed, Twice: Hashed, Mixed: Hashed, MixedBase64: Hashed, Edited: Hashed}
	encodingAfterEmbedding = formTransition{Text: Mixed, AsGiven: Mixed, Twice: Mixed, MixedBase64: Mixed}
	encodingAfterEditing   = formTransition{Cut: Edited, Text: Mixed | Edited, AsGiven: Mixed | Edited, Twice: Mixed | Edited, Mixed: Mixed | Edited, MixedBase64: Mixed | Edited}
	encodingAfterSplitting = formTransition{Text: Text | Cut, AsGiven: AsGiven | Cut, Twice: Twice | Cut, Mixed: Mixed | Cut, MixedBase64: MixedBase64 | Cut}
)

func (m formTransition) apply(forms Form) Form {
	var out Form
	for bit := AsGiven; bit != 0; bit <<= 1 {
		if forms&bit == 0 {
			continue
		}
		if to, ok := m[bit]; ok {
			out |= to
		} else {
			out |= bit
		}
	}
	return out
}
