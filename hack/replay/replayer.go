package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const runLimit = 10 * time.Minute

type replayer struct {
	setUp
	program string
	clones  clones
	sources []source
}

// replay scores the commits of one repository, and prints a line for each.
func (r *replayer) replay(repo string, commits []commit, total *tally) error {
	record := func(c commit, outcome result, detail string) {
		total.add(c, outcome)
		fmt.Printf("%s\t%s\t%.9s\t%s\t%.200s\n", outcome, repo, c.id, c.truth, detail)
	}

	dir, openErr := r.clones.open(repo)
	var present []commit
	for _, c := range commits {
		err := openErr
		if err == nil {
			_, err = git(dir, "rev-parse", "--verify", c.id+"^")
		}
		if err != nil {
			record(c, missing, err.Error())
		} else {
			present = append(present, c)
		}
	}

	proposed, err := r.propose(dir, present)
	if err != nil {
		return err
	}
	for _, c := range present {
		if err := declare(dir, c.id, proposed.ProposedReleases); err != nil {
			return err
		}
		check := []string{"check", "-f", c.path, "--base-ref", "HEAD^", "--no-rollout"}
		got, err := r.runAt(dir, c.id, slices.Concat(check, r.setUpFlags(proposed)))
		if err != nil {
			return err
		}
		outcome := score(c.truth, got)
		if outcome == unknown && r.charts && got.onlyLacksDownloads() {
			outcome = lacksCopy
		}
		record(c, outcome, got.firstLine)
	}
	return nil
}

// setUpFlags are those of the CI job.
func (r *replayer) setUpFlags(proposed answer) []string {
	if r.setUp == (setUp{}) {
		return nil
	}

	flags := []string{"--changed-only"}
	for _, proposal := range proposed.ProposedUnrelated {
		flags = append(flags, "--unrelated", proposal.Glob)
	}
	return flags
}

// propose runs init at the newest commit.
func (r *replayer) propose(dir string, commits []commit) (answer, error) {
	if !r.proposals || len(commits) == 0 {
		return answer{}, nil
	}

	byDate := []string{"rev-list", "-1"}
	for _, c := range commits {
		byDate = append(byDate, c.id)
	}
	newest, err := git(dir, byDate...)
	if err != nil {
		return answer{}, err
	}
	got, err := r.runAt(dir, newest, []string{"init", "--history", "0"})
	if err != nil {
		return answer{}, err
	}
	if got.exitCode != 0 {
		return answer{}, fmt.Errorf("init: %s", got.firstLine)
	}

	fmt.Printf("%d proposals and %d releases for %s\n", len(got.ProposedUnrelated), len(got.ProposedReleases), commits[0].repo)
	return got, nil
}

// runAt runs the plugin on a commit, with the sources of its day.
func (r *replayer) runAt(dir, id string, args []string) (answer, error) {
	if err := checkOut(dir, id); err != nil {
		return answer{}, err
	}
	date, err := git(dir, "show", "--no-patch", "--format=%cI")
	if err != nil {
		return answer{}, err
	}

	for _, s := range r.sources {
		if !s.mayServe(dir) {
			continue
		}
		flags, err := s.flagsFor(dir, date)
		if err != nil {
			return answer{}, err
		}
		args = append(args, flags...)
	}
	return r.ask(dir, append(args, "--fetch=false"))
}

// ask reads the report as JSON. That has no verdict, so a blocked commit is checked again for it.
func (r *replayer) ask(dir string, args []string) (answer, error) {
	report, err := r.run(dir, append(args, "-o", "json"))
	got := answer{exitCode: report.exitCode, firstLine: firstLineOf(report.stderr)}
	if err != nil || got.exitCode != 0 && got.exitCode != 1 {
		return got, err
	}
	if err := json.Unmarshal([]byte(report.stdout), &got); err != nil || got.exitCode == 0 {
		return got, err
	}

	text, err := r.run(dir, args)
	got.firstLine = firstLineOf(text.stdout)
	return got, err
}

func firstLineOf(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

type output struct {
	exitCode       int
	stdout, stderr string
}

func (r *replayer) run(dir string, args []string) (output, error) {
	ctx, cancel := context.WithTimeout(context.Background(), runLimit)
	defer cancel()

	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, r.program, args...)
	cmd.Dir = dir
	cmd.Stderr = &stderr
	cmd.Env = append(os.Environ(), "KUBECONFIG="+os.DevNull, "ROLLOUT_PIN_CACHE="+filepath.Join(r.clones.scratch, "cache"))
	out, err := cmd.Output()
	if cmd.ProcessState == nil {
		return output{}, err
	}
	return output{exitCode: cmd.ProcessState.ExitCode(), stdout: string(out), stderr: stderr.String()}, nil
}
