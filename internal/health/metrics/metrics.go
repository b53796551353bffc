// Package metrics defines the gauges about pools, and writes them in Prometheus's text format.
package metrics

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/expfmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
)

// Poll is the result of one attempt to read the pools.
type Poll struct {
	// Failed is true if a cluster could not be read.
	Failed bool
	// Unreadable are the kinds that could not be listed, so that pools may be missing.
	Unreadable []string
	// At is the time of the last successful read, zero if there was none.
	At    time.Time
	Pools []pool.Status
	// Findings counts the findings that are not suppressed.
	Findings map[FindingClass]int
}

// FindingClass groups the findings of one rule and severity.
type FindingClass struct{ Rule, Severity string }

// Definition describes a gauge.
type Definition struct {
	Name, Help string
	Labels     []string
}

var definitions []Definition

// Definitions lists every gauge, for the manual.
func Definitions() []Definition { return definitions }

func define(name, help string, labels []string) *prometheus.Desc {
	definitions = append(definitions, Definition{Name: name, Help: help, Labels: labels})
	plainHelp := strings.ReplaceAll(help, "`", "") // The backticks are for the manual.
	return prometheus.NewDesc(name, plainHelp, labels, nil)
}

// poolGauge defines a gauge with the labels that identify a pool. It avoids the names namespace and
// cluster, which scrape jobs set themselves.
func poolGauge(name, help string, labels ...string) *prometheus.Desc {
	identity := []string{"context", "kind", "pool_namespace", "pool", "pool_cluster"}
	return define("rollout_pin_pool_"+name, help, append(identity, labels...))
}

var (
	poolHealth    = poolGauge("health", "The label `health` gives the pool's health, and the label `reason` says why the pool is not Healthy. The value is always 1.", "health", "reason")
	healthSeconds = poolGauge("health_duration_seconds", "The number of seconds since the pool's health last changed. The gauge is absent if the cluster does not record that time.")
	desired       = poolGauge("desired_machines", "The number of machines that the pool should have.")
	upToDate      = poolGauge("up_to_date_machines", "The number of machines that match the pool's current spec.")
	available     = poolGauge("available_machines", "The number of machines in the pool that are available.")
	secretState   = poolGauge("secret_state", "The label `state` gives the state of a NodePool's token and user data Secrets, such as Settled. The value is always 1.", "state")

	findings   = define("rollout_pin_findings", "The number of problems that `explain` reports for each rule and severity. Suppressed findings are not counted.", []string{"rule", "severity"})
	success    = define("rollout_pin_read_success", "The value is 1 if the last attempt to read the pools succeeded for every management cluster and every kind of pool, and 0 otherwise.", nil)
	unreadable = define("rollout_pin_unreadable_kind", "The label `kind` names a Kubernetes kind that `explain` could not list, so the other gauges may omit some pools. The value is always 1.", []string{"kind"})
	lastRead   = define("rollout_pin_last_successful_read_timestamp_seconds", "The Unix time at which `explain` last read the pools successfully, or 0 if no attempt has succeeded.", nil)
)

// ContentType returns the media type of the output of Write.
func ContentType() string { return string(expfmt.NewFormat(expfmt.TypeTextPlain)) }

// Write prints the gauges of a poll, sorted.
func Write(w io.Writer, r Poll) error {
	registry := prometheus.NewRegistry()
	if err := registry.Register(collector(r)); err != nil {
		return fmt.Errorf("register metrics: %w", err)
	}
	families, err := registry.Gather()
	if err != nil {
		return fmt.Errorf("gather metrics: %w", err)
	}
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(w, family); err != nil {
			return err
		}
	}
	return nil
}

type collector Poll

// Describe announces nothing, because the series differ from one poll to the next.
func (collector) Describe(chan<- *prometheus.Desc) {}

func (c collector) Collect(out chan<- prometheus.Metric) {
	var succeeded, at float64
	if !c.Failed && len(c.Unreadable) == 0 {
		succeeded = 1
	}
	if !c.At.IsZero() {
		at = float64(c.At.Unix())
	}
	out <- gauge(success, succeeded)
	out <- gauge(lastRead, at)
	for _, kind := range c.Unreadable {
		out <- gauge(unreadable, 1, kind)
	}
	for f, n := range c.Findings {
		out <- gauge(findings, float64(n), f.Rule, f.Severity)
	}
	for _, p := range c.Pools {
		collectPool(out, p, c.At)
	}
}

func collectPool(out chan<- prometheus.Metric, p pool.Status, now time.Time) {
	set := func(desc *prometheus.Desc, value float64, labels ...string) {
		out <- gauge(desc, value, append([]string{p.Context, p.Kind, p.Namespace, p.Name, p.Cluster}, labels...)...)
	}
	set(poolHealth, 1, string(p.Health), boundedReason(p.Reason()))
	if !p.Since.IsZero() {
		set(healthSeconds, max(0, now.Sub(p.Since).Truncate(time.Second).Seconds()))
	}
	if p.IsNodePool() {
		set(secretState, 1, p.State)
	}
	for desc, count := range map[*prometheus.Desc]*int{desired: p.Desired, upToDate: p.UpToDate, available: p.Available} {
		if count != nil {
			set(desc, float64(*count))
		}
	}
}

func gauge(desc *prometheus.Desc, value float64, labels ...string) prometheus.Metric {
	m, err := prometheus.NewConstMetric(desc, prometheus.GaugeValue, value, labels...)
	if err != nil {
		return prometheus.NewInvalidMetric(desc, err)
	}
	return m
}

// conventionalReason matches conventional reasons. Some controllers put a sentence or a name into
// theirs, which would make the number of series grow without bound.
var conventionalReason = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]{0,63}$`)

func boundedReason(reason string) string {
	if reason != "" && !conventionalReason.MatchString(reason) {
		return "Other"
	}
	return reason
}
