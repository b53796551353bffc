package explainrun

import (
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// watchNote returns a warning that watches are impossible or throttled, each only once.
func (t *tracker) watchNote() string {
	if note := t.pollingNote(); note != "" {
		return note
	}
	return t.throttlingNote()
}

// briefThrottling is how long a watch may back off without a warning.
const briefThrottling = 30 * time.Second

func (t *tracker) throttlingNote() string {
	throttled := t.watch.Throttled(briefThrottling)
	if t.warnedOfThrottling || len(throttled) == 0 {
		return ""
	}
	t.warnedOfThrottling = true
	return "the cluster answers the watch of " + strings.Join(throttled, ", ") +
		" with 429 (too many requests), so what is shown can be up to 3 minutes old: check the load of the API server"
}

// pollingNote is empty except the first time that a kind cannot be watched.
func (t *tracker) pollingNote() string {
	unwatched := t.watch.Unwatched()
	if t.warnedOfPolling || len(unwatched) == 0 {
		return ""
	}
	t.warnedOfPolling = true
	return "the cluster refuses to watch " + strings.Join(unwatched, ", ") +
		", or keeps ending the watch, so these objects are read again at every --interval: " + watchAdvice(t.watch.Failure())
}

// watchAdvice says why a watch may fail. It blames the RBAC role only if the server answered Forbidden.
func watchAdvice(failure error) string {
	switch {
	case failure == nil:
		return "the server gives no reason, so check for a proxy or load balancer that ends long requests"
	case apierrors.IsForbidden(failure):
		return "check that the role grants the verb watch, as the roles in gitops/rbac do"
	}
	return display.Clean(failure.Error())
}
