package valuesfile

import (
	"path"
	"slices"
	"strings"
)

// toolPaths match the end of the path at which a code host, a CI system or an editor reads a file.
// Their folders are not exempt as a whole, since people keep values there too. If a pattern has
// keys, the tool's file has one of them.
var toolPaths = map[string][]string{
	".buildkite/*":                  {"steps"},
	".circleci/*":                   {"jobs", "workflows", "orbs"},
	".forgejo/workflows/*":          {"jobs", "on"},
	".gitea/workflows/*":            {"jobs", "on"},
	".github/DISCUSSION_TEMPLATE/*": nil,
	".github/FUNDING.*":             nil,
	".github/ISSUE_TEMPLATE/*":      nil,
	".github/codeql/*":              nil,
	".github/*labeler*":             nil,
	".github/labels.*":              nil,
	".github/linters/*":             nil,
	".github/release*":              {"changelog", "categories", "template"},
	".github/settings.*":            {"repository", "branches", "_extends"},
	".github/workflows/*":           {"jobs", "on"},
	".gitlab/agents/*/config.yaml":  nil,
	".gitlab/*":                     {"stages", "include", "workflow"},
	".gitlab/*/*":                   {"stages", "include", "workflow"},
	".vscode/*.json":                nil,
	".woodpecker/*":                 {"steps", "pipeline"},
	".devcontainer.json":            nil,
	"devcontainer.json":             nil,
}

// toolFiles match file names, without a leading dot and the extension, that no values file has.
var toolFiles = []string{
	"*.schema", "appveyor", "artifacthub-*", "azure-pipelines*", "bitbucket-pipelines", "buf.*", "buildspec*", "cloudbuild*", "codecov", "commitlint*",
	"crowdin", "cspell*", "dependabot", "devbox", "docker-compose*", "gitlab-ci*", "golangci", "goreleaser*", "hadolint", "lefthook*", "lintconf",
	"markdownlint*", "mega-linter", "mergify", "mkdocs*", "package-lock", "pnpm-*", "pre-commit-*", "pubspec", "readthedocs", "release-please-*",
	"renovate*rc", "rollout-pin", "snapcraft", "taskfile*", "tilt-settings", "tsconfig*", "yamllint",
}

// toolKeys have, for a name that values may have too, the keys of which the tool's file has one.
var toolKeys = map[string][]string{
	"_config":      {"theme", "remote_theme", "plugins", "baseurl", "title"},
	"action":       {"runs"},
	"alertmanager": {"receivers"},
	"antora*":      {"nav", "site"},
	"aqua":         {"registries"},
	"buf":          {"lint", "modules", "breaking"},
	"compose*":     {"services"},
	"composer":     {"require"},
	"config":       {"baseURL"},
	"cr":           {"git-repo", "owner", "skip-existing", "generate-release-notes"},
	"ct":           {"chart-dirs", "chart-repos", "target-branch"},
	"environment":  {"channels", "dependencies"},
	"galaxy":       {"authors"},
	"hugo":         {"baseURL", "theme"},
	"kube-linter":  {"checks"},
	"molecule":     {"driver", "provisioner"},
	"package":      {"scripts", "dependencies", "devDependencies", "private"},
	"renovate*":    {"extends", "packageRules", "$schema", "customManagers"},
	"requirements": {"collections", "roles"},
	"serverless":   {"functions"},
	"sops":         {"creation_rules"},
	"sqlc":         {"sql"},
	"travis":       {"language", "script"},
	"trivy":        {"severity", "scan", "exit-code"},
}

// signatures are sets of keys that show the tool under any name: MkDocs, OpenAPI, CloudFormation,
// JSON Schema, Grafana, Prometheus and Terraform's state.
var signatures = [][]string{
	{"site_name"},
	{"openapi", "info"},
	{"swagger", "info"},
	{"AWSTemplateFormatVersion"},
	{"$schema", "properties"},
	{"panels", "schemaVersion"},
	{"scrape_configs"},
	{"terraform_version", "lineage"},
}

// OfOtherTool reports whether a file configures a well-known tool that installs no chart with it.
func OfOtherTool(name string, keys Keys) bool {
	if isAtToolPath(name, keys) {
		return true
	}

	base := strings.ToLower(strings.TrimPrefix(path.Base(name), "."))
	stem := strings.TrimSuffix(base, path.Ext(base))
	matches := func(pattern string) bool {
		if !mayMatch(pattern, stem) {
			return false
		}
		matched, _ := path.Match(pattern, stem) // the patterns are valid
		return matched
	}
	if slices.ContainsFunc(toolFiles, matches) {
		return true
	}

	for pattern, requiredKeys := range toolKeys {
		if matches(pattern) && keys.count(requiredKeys) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(signatures, func(all []string) bool { return keys.count(all) == len(all) })
}

func isAtToolPath(name string, keys Keys) bool {
	parts := strings.Split(name, "/")
	if slices.Contains(parts, "node_modules") {
		return true
	}

	for pattern, requiredKeys := range toolPaths {
		if !mayMatch(pattern, name) {
			continue
		}
		depth := min(strings.Count(pattern, "/")+1, len(parts))
		matched, _ := path.Match(pattern, path.Join(parts[len(parts)-depth:]...)) // the patterns are valid
		if matched && (requiredKeys == nil || keys.count(requiredKeys) > 0) {
			return true
		}
	}
	return false
}

// mayMatch is a quick test before path.Match, since each chart asks about every loose YAML file.
func mayMatch(pattern, name string) bool {
	literal, _, _ := strings.Cut(pattern, "*")
	return strings.Contains(name, literal)
}

// count says how many of some keys a file sets.
func (keys Keys) count(wanted []string) int {
	found := 0
	for _, key := range wanted {
		if _, set := keys[key]; set {
			found++
		}
	}
	return found
}
