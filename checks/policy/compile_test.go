package policy

import (
	"testing"

	"github.com/stretchr/testify/require"
	admissionregistration "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/util/version"
)

func TestCompileReportsErrorsInTheOrderOfThePolicy(t *testing.T) {
	policy := &admissionregistration.ValidatingAdmissionPolicy{}
	policy.Spec.MatchConditions = []admissionregistration.MatchCondition{{Name: "a", Expression: "inCondition"}}
	policy.Spec.Validations = []admissionregistration.Validation{{Expression: "inValidation", MessageExpression: "inMessage"}}

	for range 10 {
		_, err := Compile(policy, version.MajorMinor(1, 32))
		require.Error(t, err)
		require.Regexp(t, `(?s)inCondition.*inValidation.*inMessage`, err.Error())
	}
}
