package cases

import (
	"regexp"
	"strings"
)

// printedReport is a report for people, taken apart by its layout alone.
type printedReport struct {
	body string
	// advice has each text that the layout presents as something to do.
	advice []string
	// counts is the part of the summary that counts findings.
	counts string
}

var (
	summaryCounts  = regexp.MustCompile(`[\d,]+ errors?( of \d+ kinds?)?, [\d,]+ warnings?( of \d+ kinds?)?, [\d,]+ infos?`)
	labelledAdvice = regexp.MustCompile(`^(?:  fix:|  next:|    ->|  To be sure,|  If the wait continues,|Next:|\*\*Fix:\*\*) (.*)`)
)

func readText(stdout, stderr string) printedReport {
	report := printedReport{body: stdout, counts: summaryCounts.FindString(stderr)}
	isInAdviceSection := false
	for line := range strings.SplitSeq(stdout, "\n") {
		switch labelled := labelledAdvice.FindStringSubmatch(line); {
		case line == "What to do", line == "What else to do", strings.HasPrefix(line, "  what to do instead"):
			isInAdviceSection = true
		case line == "":
			isInAdviceSection = false
		case labelled != nil:
			report.advice = append(report.advice, labelled[1])
		case isInAdviceSection, strings.HasPrefix(line, "    kubectl "):
			report.advice = append(report.advice, strings.TrimSpace(line))
		}
	}
	return report
}

func readMarkdown(text string) printedReport {
	report := printedReport{body: text, counts: summaryCounts.FindString(text)}
	lastColumnIsAdvice := false
	for line := range strings.SplitSeq(text, "\n") {
		cells := strings.Split(strings.TrimSuffix(line, " |"), " | ")
		last := cells[len(cells)-1]
		switch {
		case last == "What to do", last == "Next":
			lastColumnIsAdvice = true
		case line == "":
			lastColumnIsAdvice = false
		case lastColumnIsAdvice:
			report.advice = append(report.advice, strings.Split(last, "<br>")...)
		default:
			for part := range strings.SplitSeq(strings.ReplaceAll(last, "<br><code>", " "), "<br>") {
				if labelled := labelledAdvice.FindStringSubmatch(part); labelled != nil {
					report.advice = append(report.advice, labelled[1])
				}
			}
		}
	}
	return report
}
