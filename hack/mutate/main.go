// Command mutate changes conditions of packages, one at a time, and lists the
// changes that neither their tests nor examples and conformance cases notice. Such a
// survivor needs a test, or a reason why the change makes no difference.
//
//	go run . -seed 1 -sample 40 ./checks/nodepool ./checks/topology
//
// All changes are compiled at once, and a variable of the environment turns on one
// of them. The tree stays as it is: the compiler gets the changed files as an overlay.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
)

// whole are tests of more than one package: of the lint that flow is made for, of the
// comparison with its rules, the examples of rules and the conformance cases.
var whole = []struct{ pkg, tests string }{{"./checks/machinepool", "."}, {"./checks/rollout", "."}, {"./plugin/e2e/docs", "^TestExamples$"}, {"./plugin/e2e/cases", "."}}

// options say what is changed and who has to notice.
type options struct {
	root   string
	seed   uint64
	sample int
	at     *regexp.Regexp
	whole  bool
}

func main() {
	o := options{at: regexp.MustCompile("")}
	flag.Uint64Var(&o.seed, "seed", 1, "which conditions are drawn")
	flag.IntVar(&o.sample, "sample", 40, "how many conditions of each package are changed; 0 means all")
	flag.StringVar(&o.root, "root", "../..", "root of the module whose packages are changed")
	flag.BoolVar(&o.whole, "whole", true, "run examples and conformance cases that reach a change, too, not only the tests of its package")
	flag.Func("at", "change only conditions at places like topology/class.go:12, a regular expression", func(text string) (err error) {
		o.at, err = regexp.Compile(text)
		return err
	})
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	survivors, err := o.run(ctx, flag.Args())
	if err == nil && survivors > 0 {
		err = fmt.Errorf("%d changes were not noticed", survivors)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutate:", err)
		os.Exit(1)
	}
}

func (o options) run(ctx context.Context, packages []string) (survivors int, err error) {
	if o.root, err = filepath.Abs(o.root); err != nil {
		return 0, err
	}
	dir, err := os.MkdirTemp("", "mutate")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	mutants, err := o.draw(packages)
	if err != nil {
		return 0, err
	}
	overlay, err := write(dir, mutants)
	if err != nil {
		return 0, err
	}
	programs := make([]*program, 1, 1+len(whole))
	for _, w := range whole {
		if !o.whole {
			break
		}
		p, err := build(ctx, o.root, dir, overlay, w.pkg)
		if err != nil {
			return 0, err
		}
		if err := p.reach(dir, w.tests); err != nil {
			return 0, err
		}
		programs = append(programs, p)
	}
	for _, pkg := range packages {
		if programs[0], err = build(ctx, o.root, dir, overlay, pkg); err != nil {
			return 0, err
		}
		if _, err := programs[0].start(".", "MUTANT="); err != nil {
			return 0, err
		}
		changed, missed := 0, 0
		for i, m := range mutants {
			if m.pkg != pkg {
				continue
			}
			changed++
			noticed := slices.ContainsFunc(programs, func(p *program) bool { return p.notices(i) })
			if ctx.Err() != nil {
				return 0, ctx.Err()
			}
			if noticed {
				continue
			}
			missed++
			fmt.Printf("%s: %s instead of %s\n", m.at, opposite[m.Op], m.Op)
		}
		fmt.Printf("%s: %d of %d changes were not noticed, seed %d\n", pkg, missed, changed, o.seed)
		survivors += missed
	}
	return survivors, nil
}
