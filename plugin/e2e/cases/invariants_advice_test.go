package cases

import (
	"regexp"
	"strings"
)

var (
	pointerToMessage = regexp.MustCompile(`(?i)fix:.*(finding|message) (names|says)`)
	checkOfRendered  = regexp.MustCompile(`check -f (-|NEW).*`)
	requestForInput  = regexp.MustCompile(`Supply the missing input|needs more input`)
	// printedAdvice matches a fix, the advice of a note, and a step for an object.
	printedAdvice = regexp.MustCompile(`(?m)^ +(?:fix:|->|For .*?:) (.*)`)
)

func findFixWithoutContent(r printedReport) string {
	if r.command != "check" {
		return ""
	}
	return pointerToMessage.FindString(r.body)
}

func findWeakerCheck(r printedReport) string {
	for _, advice := range checkOfRendered.FindAllString(r.body, -1) {
		if !strings.Contains(advice, "--base") || !strings.Contains(advice, "--prune") {
			return advice
		}
	}
	return ""
}

// findNeedlessRequestForInput reads only the text report, because Markdown has the same verdict and steps.
func findNeedlessRequestForInput(r printedReport) string {
	if strings.HasPrefix(r.body, "#") {
		return ""
	}
	for _, match := range printedAdvice.FindAllStringSubmatch(r.body, -1) {
		if advice := match[1]; !strings.HasPrefix(advice, "review the change") && !strings.HasPrefix(advice, "approve") {
			return ""
		}
	}
	return requestForInput.FindString(r.body)
}
