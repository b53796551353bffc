package model

import "cmp"

// Severity says how serious a finding is. The values are those of the KRM function specification.
type Severity string

// The severities, worst first.
const (
	Error   Severity = "error"
	Warning Severity = "warning"
	Info    Severity = "info"
)

// Rank returns the sort order of a severity: 0 for an error, and the highest for an unknown value.
func (s Severity) Rank() int {
	switch s {
	case Error:
		return 0
	case Warning:
		return 1
	case Info:
		return 2
	}
	return 3
}

// ObjectRef names a Kubernetes object.
type ObjectRef struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace,omitempty"`
	Name       string `json:"name"`
}

// Key identifies the object whatever its API version. It is zero for nil.
func (a *ObjectRef) Key() ObjectRef {
	if a == nil {
		return ObjectRef{}
	}
	return ObjectRef{Kind: a.Kind, Namespace: a.Namespace, Name: a.Name}
}

// Position is a place in a file; Line and Column count from 1, zero means
// unknown. The zero Position stands for "no file".
type Position struct {
	File   string `json:"file,omitempty"`
	Line   int    `json:"line,omitempty"`
	Column int    `json:"column,omitempty"`
	// Template is the Helm template that the text was rendered from, if the text names one.
	Template string `json:"template,omitempty"`
}

// Finding is an error, warning or info that a rule reports about an object or a part of it.
type Finding struct {
	// Rule is the id, "group/name".
	Rule     string   `json:"rule"`
	Severity Severity `json:"severity"`
	// Message is one sentence: what and why. It never holds a secret value.
	Message string     `json:"message"`
	Object  *ObjectRef `json:"object,omitempty"`
	// Subject is the part of the object, for example "MachineDeployment/md-0";
	// empty when the finding is about the object itself.
	Subject string `json:"subject,omitempty"`
	// Field is the path inside the object, for example "spec.topology.version".
	Field string `json:"field,omitempty"`
	Position
	// Assumed is true when the finding rests on an assumption, which Message or the report names.
	Assumed bool `json:"assumed,omitempty"`
	// Path is the data flow that proves a finding of the lint command, beginning at its source.
	Path       []string     `json:"path,omitempty"`
	Related    []Related    `json:"related,omitempty"`
	Fix        *Fix         `json:"fix,omitempty"`
	Suppressed *Suppression `json:"suppressed,omitempty"`
	// About distinguishes findings that differ only in the change that they report, so that accepting
	// one change does not accept the next. It holds no secret.
	About string `json:"-"`
	// Pool is set by the rules that a permission can suppress.
	Pool PoolChange `json:"-"`
	// Former are the findings that releases up to v0.12.0 reported in place of this one. A baseline of theirs
	// accepts this finding if it has all of them.
	Former []FormerFinding `json:"-"`
	// FormerFile is the file at which earlier releases reported the finding, if that may differ from File. Users'
	// ignore entries may name it.
	FormerFile string `json:"-"`
	// NoWorseThanBase is true if the rule has measured the fault in the base too, and it has not grown. The
	// messages cannot show that for a pool that moves from five minor versions behind to four.
	NoWorseThanBase bool `json:"-"`
	// Statement, if set, replaces Message in a report that shows the cause elsewhere.
	Statement string `json:"-"`
	// RepeatedNote is the Because of the "not evaluated" note that Message repeats, if there is one. A
	// report shows only one of the two.
	RepeatedNote string `json:"-"`
	// CoveredBy is a rule whose finding about the same subject, if there is one, has the same consequence and fix. A
	// report for people then shows only that finding.
	CoveredBy string `json:"-"`
	// Folder distinguishes objects that have the same name in different folders.
	Folder string `json:"-"`
	// ManagementCluster names the cluster that has Object, and so decides whose suppressions apply. Unlike
	// Folder, it is also set if the report has no need to show it.
	ManagementCluster string `json:"-"`
	// Order is the index of the subject in its list; it only sorts findings.
	Order int `json:"-"`
	// approvalProblem is not masked in reports, so it must quote no input.
	approvalProblem string
}

// WithApprovalProblem adds to a finding why a recorded approval does not count, such as that it has expired.
func WithApprovalProblem(f Finding, problem string) Finding {
	f.approvalProblem = problem
	f.Statement = cmp.Or(f.Statement, f.Message) + ApprovalProblemSuffix(&f)
	f.Message += ApprovalProblemSuffix(&f)
	return f
}

// ApprovalProblemSuffix returns a text such as " (the approval expired at 2026-09-04T00:00:00Z)", or "".
func ApprovalProblemSuffix(f *Finding) string {
	if f.approvalProblem == "" {
		return ""
	}
	return " (" + f.approvalProblem + ")"
}

// FormerFinding has the fields of a finding that an earlier release reported differently.
type FormerFinding struct {
	Rule           string
	Object         *ObjectRef
	Subject, About string
}

// Related is another location or subject that helps to understand a finding.
type Related struct {
	Subject string `json:"subject,omitempty"`
	Rule    string `json:"rule,omitempty"`
	Position
	Message string `json:"message,omitempty"`
}

// Fix is the advice of a finding. Edits, if any, apply that advice to the files.
type Fix struct {
	Description string `json:"description"`
	Edits       []Edit `json:"edits,omitempty"`
	// Remedies are the parts of Description, if NewFix made it.
	Remedies []Remedy `json:"-"`
}

// Edit replaces the text from Line:Column up to, but not including, EndLine:EndColumn.
type Edit struct {
	File      string `json:"file"`
	Line      int    `json:"line"`
	Column    int    `json:"column"`
	EndLine   int    `json:"endLine"`
	EndColumn int    `json:"endColumn"`
	NewText   string `json:"newText"`
}

// Suppression says who accepted a finding, why and until when.
type Suppression struct {
	Reason string `json:"reason"`
	// Until is the last valid day, as YYYY-MM-DD. If it is empty, the suppression never expires.
	Until string `json:"until,omitempty"`
	// By is "annotation", "comment", "config", "baseline" or "approval".
	By string `json:"by"`
	// IsPermission is true for an entry of the settings that names actions.
	IsPermission bool `json:"-"`
}

// The values of Suppression.By that other packages act on.
const (
	ByApproval = "approval"
	ByBaseline = "baseline"
)

// IsSuppressedBy reports whether a finding is suppressed in the given way, such as ByApproval.
func IsSuppressedBy(f *Finding, by string) bool { return f.Suppressed != nil && f.Suppressed.By == by }

// NotEvaluated is a note that some rules lacked input. Such a rule never counts as passed.
type NotEvaluated struct {
	// ID names the missing input, for example "cluster-stability".
	ID      string   `json:"id"`
	Rules   []string `json:"rules,omitempty"`
	Because string   `json:"because"`
	// How tells the user how to supply the input.
	How string `json:"how,omitempty"`
	// Object is set if the note concerns a single object.
	Object *ObjectRef `json:"object,omitempty"`
	// InvalidBase is true if the base (the state before the change) has the input, but its value is
	// invalid.
	InvalidBase bool `json:"invalidBase,omitempty"`
}

// InternalError is the NotEvaluated id of a rule that panicked. A report that
// has one makes the command exit with 2.
const InternalError = "internal-error"
