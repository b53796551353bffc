package document

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
)

// About names an object and a part of it, cleaned: "Cluster default/c1, MachineDeployment/md-0".
func About(o *model.ObjectRef, subject string) string {
	if o == nil {
		return display.Clean(subject)
	}
	return display.JoinNonEmpty(", ", display.Clean(o.Kind+" "+Qualified(o)), display.Clean(subject))
}

// Qualified returns "namespace/name", or the name if there is no namespace.
func Qualified(o *model.ObjectRef) string {
	if o.Namespace == "" {
		return o.Name
	}
	return o.Namespace + "/" + o.Name
}

// ObjectName is the name of an object as -o name prints it: kind in lower case, group and name.
func ObjectName(o *model.ObjectRef) string {
	kind := strings.ToLower(o.Kind)
	if group, _, ok := strings.Cut(o.APIVersion, "/"); ok {
		kind += "." + group
	}
	return kind + "/" + o.Name
}

// Place returns "file:line:column" for printing, without the unknown parts, and with the template that
// the text came from.
func Place(at model.Position) string {
	if at.File == "" {
		return ""
	}
	out := display.Clean(at.File)
	for _, n := range []int{at.Line, at.Column} {
		if n <= 0 {
			break
		}
		out += ":" + strconv.Itoa(n)
	}
	if !strings.HasSuffix(at.File, at.Template) {
		out += " via " + display.Clean(at.Template)
	}
	return out
}

// PlaceSuffix returns " (file:line:column)", or "" if the position is unknown.
func PlaceSuffix(at model.Position) string {
	if text := Place(at); text != "" {
		return " (" + text + ")"
	}
	return ""
}

// Message returns the finding's message for printing. It spells the name of the object as About does.
func Message(f *model.Finding) string {
	return display.Clean(wording.QualifiedMessage(f)) + folderSuffix(f)
}

// WithSubject returns the finding's message, preceded by the name of its object unless the message
// has that name.
func WithSubject(f *model.Finding) string {
	return display.JoinNonEmpty(": ", SubjectUnlessInMessage(f), Message(f))
}

// SubjectUnlessInMessage names what the finding is about. It leaves out what the message names, as in
// "MachineDeployment prod/web needs an approval".
func SubjectUnlessInMessage(f *model.Finding) string {
	if f.Rule == drain.BlockedRule || f.Rule == drain.AtRiskRule {
		return "" // the message names both the pool and the obstacle
	}

	about := About(f.Object, PrintedSubject(f))
	message := Message(f)
	if f.Object != nil {
		subject := unmentionedPart(PrintedSubject(f), message)
		if wording.Mentions(message, About(f.Object, "")) {
			return display.Clean(subject)
		}
		return About(f.Object, subject)
	}

	// Without an object, the subject may be KIND/NAME. A message may begin with that, with "KIND NAME", or
	// with the bare name of a file.
	for _, name := range []string{about, strings.Replace(about, "/", " ", 1), strings.TrimPrefix(about, "File/")} {
		if strings.HasPrefix(message, name+" ") || strings.HasPrefix(message, name+": ") {
			return ""
		}
	}
	return about
}

// PrintedSubject leaves out the words that only tell findings apart in a baseline. Of the subject
// "MachineDeployment/md-0 HetznerBareMetalHost", it keeps the pool of the Cluster's topology.
func PrintedSubject(f *model.Finding) string {
	switch {
	case f.Rule != provider.CannotJoin && f.Rule != "rollout/no-room":
		return f.Subject
	case f.Object != nil && f.Object.Kind == model.ClusterKind.Kind:
		pool, _, _ := strings.Cut(f.Subject, " ")
		return pool
	}
	return ""
}

// unmentionedPart returns what a message lacks of a subject such as "MachineDeployment/web kubelet --v".
func unmentionedPart(subject, message string) string {
	if pool, setting, _ := strings.Cut(subject, " "); strings.Contains(pool, "/") && wording.Mentions(message, pool) {
		subject = setting
	}
	if wording.Mentions(message, subject) {
		return ""
	}
	return subject
}
