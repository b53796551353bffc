package main

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

const (
	clustersWithApprovals = 50
	weeksOfApprovals      = 3 * 52
)

// approvalCommits says how the past approvals of a repository are committed.
type approvalCommits string

const (
	withoutHistory    approvalCommits = "none"
	commitPerWeek     approvalCommits = "week"
	commitPerApproval approvalCommits = "approval"
)

func (s suite) approvalHistoryWork(commits approvalCommits) work {
	check := func(commits approvalCommits) command {
		generate := func(dir string) error { return s.writeApprovalHistory(dir, commits) }
		return s.passingCheck("approval-history-"+string(commits), generate, "--base-ref", "main", "--require-approval", "--changed-only")
	}
	return work{
		id:   "approvals/history/" + string(commits),
		name: fmt.Sprintf("one of %d Clusters after %d weeks of approvals, with a commit per %s; no history", clustersWithApprovals, weeksOfApprovals, commits),
		ours: check(commits), peer: check(withoutHistory), ratio: 1.5,
	}
}

// clusterInWeek returns the file of a Cluster whose pools get a new version each week.
func clusterInWeek(cluster, week int) (name, text string) {
	for _, pool := range []string{"web", "db", "batch"} {
		text += fmt.Sprintf(standalonePool, fmt.Sprint("c", cluster), pool, fmt.Sprint("v1.33.", week))
	}
	return fmt.Sprintf("clusters/c%d.yaml", cluster), text
}

// writeApprovalHistory leaves an approved upgrade of one Cluster in the work tree.
func (s suite) writeApprovalHistory(dir string, commits approvalCommits) error {
	// One real approval of each Cluster is the pattern for all of its past ones.
	files := map[string]string{}
	for cluster := range clustersWithApprovals {
		name, text := clusterInWeek(cluster, 0)
		files[name] = text
	}
	if err := commitBranches(dir, files, nil); err != nil {
		return err
	}
	if err := s.approveWeek(dir, clustersWithApprovals, weeksOfApprovals); err != nil {
		return err
	}
	var patterns []approvalFile
	for cluster := range clustersWithApprovals {
		pattern, err := readApprovalFile(os.DirFS(dir), cluster)
		if err != nil {
			return err
		}
		patterns = append(patterns, pattern)
	}

	importer := exec.Command("git", "fast-import", "--force", "--quiet")
	importer.Dir, importer.Stdin = dir, strings.NewReader(importStream(patterns, commits))
	if out, err := importer.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", importer, err, out)
	}
	if err := git(dir, "reset --hard"); err != nil {
		return err
	}
	return s.approveWeek(dir, 1, weeksOfApprovals+1)
}

// approveWeek upgrades the first Clusters in the work tree, and approves that.
func (s suite) approveWeek(dir string, clusters, week int) error {
	for cluster := range clusters {
		name, text := clusterInWeek(cluster, week)
		if err := writeFile(filepath.Join(dir, name), text); err != nil {
			return err
		}
	}
	return s.approveWorkTree(dir)
}

type approvalFile struct{ name, text string }

func readApprovalFile(repository fs.FS, cluster int) (approvalFile, error) {
	names, _ := fs.Glob(repository, fmt.Sprintf("rollout-approvals/approval-default-c%d-*", cluster)) // The pattern is valid.
	if len(names) != 1 {
		return approvalFile{}, fmt.Errorf("approve wrote %d files for the Cluster c%d", len(names), cluster)
	}
	text, err := fs.ReadFile(repository, names[0])
	return approvalFile{names[0], string(text)}, err
}

var approvalDigest = regexp.MustCompile(`[0-9a-f]{32}`)

// inWeek returns the file with the generation of a week. Only the last week has the real digests.
func (f approvalFile) inWeek(week int) (name, text string) {
	text = strings.ReplaceAll(f.text, "generation: 1\n", fmt.Sprintf("generation: %d\n", week))
	if week == weeksOfApprovals {
		return f.name, text
	}
	return f.name, approvalDigest.ReplaceAllStringFunc(text, func(digest string) string {
		return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, digest, week)))
	})
}

// importStream returns the input with which git fast-import replaces the branch main.
func importStream(patterns []approvalFile, commits approvalCommits) string {
	var out strings.Builder
	addFile := func(name, text string) { fmt.Fprintf(&out, "M 644 inline %s\ndata %d\n%s\n", name, len(text), text) }

	firstWeek := 1
	if commits == withoutHistory {
		firstWeek = weeksOfApprovals
	}
	for week := firstWeek; week <= weeksOfApprovals; week++ {
		for cluster, pattern := range patterns {
			if cluster == 0 || commits == commitPerApproval {
				date := time.Date(2020, 1, 7*week, cluster, 0, 0, 0, time.UTC)
				fmt.Fprintf(&out, "commit refs/heads/main\ncommitter bench <bench@example.com> %d +0000\ndata 0\n", date.Unix())
			}
			addFile(clusterInWeek(cluster, week))
			addFile(pattern.inWeek(week))
		}
	}
	return out.String()
}
