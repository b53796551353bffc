package main

import (
	"fmt"
	"os"
	"strings"
)

const prometheusRuleHead = `# Generated from ../alerts.yaml by make generate.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rollout-pin
spec:
`

// prometheusRule wraps the groups of a rule file for the Prometheus Operator.
func prometheusRule(ruleFile string) ([]byte, error) {
	text, err := os.ReadFile(ruleFile)
	if err != nil {
		return nil, fmt.Errorf("read the alert rules: %w", err)
	}
	out := []byte(prometheusRuleHead)
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, "#") {
			out = append(out, "  "+line...)
		}
	}
	return out, nil
}
