package engine

import (
	"errors"
	"fmt"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/util/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
)

// A ClusterClass patch may fail to calculate its value, for example from a variable that the Cluster
// omits. It then fails in the management cluster too. Cluster API's patch engine returns every failure
// as text, so this file gives that one a type.

// patchValueError is the error of a patch that cannot calculate its value or its enabledIf condition.
type patchValueError struct {
	patch clusterv1.ClusterClassPatch
	cause error
}

func (e *patchValueError) Error() string {
	return fmt.Sprintf("patch %s cannot calculate a value: %v", e.patch.Name, e.cause)
}

// IsPatchValueError reports whether a patch cannot calculate its value. It is false if the patch reads one of
// unknownVariables, because it may work with the real value.
func IsPatchValueError(err error, unknownVariables ...string) bool {
	failure, ok := errors.AsType[*patchValueError](err)
	return ok && !readsAnyOf(failure.patch, unknownVariables)
}

func readsAnyOf(patch clusterv1.ClusterClassPatch, variables []string) bool {
	return slices.ContainsFunc(variablesReadBy(patch), func(r patchvars.Read) bool { return slices.ContainsFunc(variables, r.Touches) })
}

// serverBuiltins are the builtin variables that a Cluster's manifest may lack, although the stored Cluster has them.
var serverBuiltins = []string{"builtin.cluster.uid", "builtin.cluster.metadata"}

// describeValueError returns a patchValueError, unless the patch may have more to read in the management cluster.
func describeValueError(patch clusterv1.ClusterClassPatch, err error, cluster Object) error {
	if readsAnyOf(patch, serverBuiltins) {
		return err
	}

	// Only the innermost error is shown, because the others quote the whole Go template.
	if all := kerrors.Aggregate(nil); errors.As(err, &all) {
		err = all.Errors()[0]
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return &patchValueError{patch: patch, cause: redactError(err, cluster)}
}
