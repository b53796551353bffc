// Command gen writes the files that are made from the code:
//
//	go run ./cmd/gen docs       # docs/rules from the catalog of rules, and the other generated pages
//	go run ./cmd/gen rules      # only docs/rules, which is quicker
//	go run ./cmd/gen tables     # only the tables of settings, metrics and operators
//	go run ./cmd/gen rbac       # gitops/rbac from the table of what is read live
//	go run ./cmd/gen preflight  # the hooks in gitops/flux and gitops/argocd
//	go run ./cmd/gen alerts     # the PrometheusRule in gitops/monitoring, from the rule file
//
// Run it in the root of the repository. Tests fail if a generated file is out of date.
package main

import (
	"fmt"
	"os"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "gen:", err)
		os.Exit(2)
	}
}

func run(args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("usage: gen docs|rules|tables|rbac|preflight|alerts")
	}
	switch args[0] {
	case "docs":
		return writeDocs()
	case "rules":
		return writeRulePages()
	case "tables":
		return writeTables()
	case "rbac":
		return writeRoles("gitops/rbac")
	case "preflight":
		return writePreflightExamples("gitops")
	case "alerts":
		rule, err := prometheusRule("gitops/monitoring/alerts.yaml")
		if err != nil {
			return err
		}
		return writeIfChanged("gitops/monitoring/prometheus-operator/prometheusrule.yaml", rule)
	}
	return fmt.Errorf("unknown target %q: use docs, rules, tables, rbac, preflight or alerts", args[0])
}
