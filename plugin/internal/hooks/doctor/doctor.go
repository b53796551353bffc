package doctor

import (
	"fmt"
	"io"
	"strings"
)

// Status is the outcome of a check.
type Status string

// The outcomes of a check.
const (
	OK         Status = "ok"
	Problem    Status = "problem"
	NotChecked Status = "not checked"
)

// Result is one problem, or the outcome of a check that found none.
type Result struct {
	Check   string `json:"check"`
	Status  Status `json:"status"`
	Message string `json:"message,omitempty"`
	Fix     string `json:"fix,omitempty"`
}

// Warning describes an acceptable risk: a way to bypass the preflight, or a way for syncs to stall.
type Warning struct {
	Check   string `json:"check"`
	Message string `json:"message"`
	Fix     string `json:"fix,omitempty"`
}

// Section holds the results for one Kustomization or Application, or for the rest of the cluster.
type Section struct {
	Subject string   `json:"subject"`
	Results []Result `json:"results"`
	// Warnings do not change the exit code.
	Warnings []Warning `json:"warnings,omitempty"`
}

// Report is what the doctor found.
type Report struct {
	Sections []Section `json:"sections"`
}

// Count returns the number of results with a status.
func (r *Report) Count(status Status) (count int) {
	for _, section := range r.Sections {
		for _, result := range section.Results {
			if result.Status == status {
				count++
			}
		}
	}
	return count
}

// Write prints the report. sanitize makes text from the cluster safe to print.
func (r *Report) Write(w io.Writer, sanitize func(string) string) error {
	var out strings.Builder
	warnings := 0
	for _, section := range r.Sections {
		fmt.Fprintln(&out, sanitize(section.Subject))
		for _, result := range section.Results {
			out.WriteString(result.text(sanitize))
		}
		for _, warning := range section.Warnings {
			out.WriteString(Result{Check: warning.Check, Status: "warning", Message: warning.Message, Fix: warning.Fix}.text(sanitize))
			warnings++
		}
		fmt.Fprintln(&out)
	}

	fmt.Fprintf(&out, "Problems: %d. Not checked: %d.", r.Count(Problem), r.Count(NotChecked))
	if warnings > 0 {
		fmt.Fprintf(&out, " Warnings: %d.", warnings)
	}
	fmt.Fprintln(&out)
	_, err := io.WriteString(w, out.String())
	return err
}

func (r Result) text(sanitize func(string) string) string {
	text := fmt.Sprintf("  %-11s  %s", r.Status, r.Check)
	if r.Message != "" {
		text += ": " + sanitize(r.Message)
	}
	if r.Fix != "" {
		text += fmt.Sprintf("\n%15sfix: %s", "", sanitize(r.Fix))
	}
	return text + "\n"
}
