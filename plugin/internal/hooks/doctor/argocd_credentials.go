package doctor

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/client-go/util/cert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/argoglob"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// expiryWarningPeriod is how long before its expiry a token or a self-signed certificate is reported.
const expiryWarningPeriod = 30 * 24 * time.Hour

// runTokenScript is the fix for a missing or outdated token or CA.
const runTokenScript = "run the token.sh that preflight init writes"

// tokenClaims are the JWT claims that Argo CD uses. The doctor does not verify the signature.
type tokenClaims struct {
	Subject string `json:"sub"`
	ID      string `json:"jti"`
	Expires int64  `json:"exp"`
}

func parseToken(token []byte) (c tokenClaims, ok bool) {
	parts := strings.Split(strings.TrimSpace(string(token)), ".")
	if len(parts) != 3 {
		return c, false
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil {
		return c, false
	}
	err = json.Unmarshal(payload, &c)
	return c, err == nil
}

func (a *argoChecker) checkToken(ctx context.Context) error {
	file, err := a.readMountedFile(ctx, a.preflight.pod.Flag("--argocd-token-file"))
	if err != nil {
		return err
	}
	const fix = runTokenScript
	token, ok := parseToken(file.content)
	expiry := time.Unix(token.Expires, 0)
	switch {
	case len(file.content) == 0:
		a.addProblem(file.String()+" is missing", fix)
	case !ok:
		a.addProblem(file.String()+" is not a token", fix)
	case token.Expires > 0 && time.Until(expiry) < expiryWarningPeriod:
		a.addProblem("the token in "+file.String()+" "+describeExpiry(expiry), fix)
	case a.project != nil && strings.HasPrefix(token.Subject, "proj:"):
		a.checkRole(token, file, fix)
	}
	return nil
}

// checkRole checks that a project token is not revoked, and that its role may get the Application.
func (a *argoChecker) checkRole(token tokenClaims, file mountedFile, fix string) {
	// A project token has the subject proj:PROJECT:ROLE.
	project, name, _ := strings.Cut(strings.TrimPrefix(token.Subject, "proj:"), ":")
	if project != a.project.Name {
		a.addProblem(fmt.Sprintf("the token in %s belongs to project %s, and the Application to %s", file, project, a.project.Name), fix)
		return
	}

	// Argo CD's policies name an Application outside Argo CD's namespace as NAMESPACE/NAME.
	object := a.app.Name
	if a.app.Namespace != a.argoNamespace() {
		object = a.app.Namespace + "/" + object
	}
	policyLine := install.RolePolicy(project, name, object)

	roles := lists.Filter(a.project.Get("spec", "roles").Items(), func(role model.Value) bool { return role.Get("name").Text() == name })
	if len(roles) == 0 {
		a.addProblem(fmt.Sprintf("project %s has no role %s, which the token in %s belongs to", project, name, file), a.missingRoleAdvice(policyLine))
		return
	}

	issued := slices.Concat(roles[0].Get("jwtTokens").Items(), a.project.Get("status", "jwtTokensByRole", name, "items").Items())
	if token.ID != "" && !slices.ContainsFunc(issued, func(t model.Value) bool { return t.Get("id").Text() == token.ID }) {
		a.addProblem("the token in "+file.String()+" was revoked", fix)
	}

	if !slices.ContainsFunc(roles[0].Get("policies").Items(), func(policy model.Value) bool { return allowsGet(policy.Text(), project+"/"+object) }) {
		a.addProblem(fmt.Sprintf("role %s of project %s may not get the Application", name, project),
			shell.Command("run argocd proj role add-policy %s %s --action get --permission allow --object %s", project, name, object)+
				". If git defines the project's spec.roles, add the policy "+strconv.Quote(policyLine)+" to the role there instead")
	}
}

// missingRoleAdvice says how to restore the token's role. Running token.sh is not enough if the
// project's manifest has spec.roles, because each sync of that manifest replaces the whole list.
func (a *argoChecker) missingRoleAdvice(policyLine string) string {
	policy := fmt.Sprintf("the policy %q", policyLine)
	if a.preflight.pod.Labels[install.JobLabel] != install.JobName(a.app.Name) { // The preflight is shared.
		// The role must cover all Applications that share the token, and the Job does not record their pattern.
		policy = "the policy that preflight init prints"
	}
	return fmt.Sprintf("%s. If git defines the project's spec.roles, first add the role there with %s, or Argo CD will delete it again", runTokenScript, policy)
}

// allowsGet reports whether an Argo CD policy line allows getting an Application. The line has the
// form: p, SUBJECT, RESOURCE, ACTION, OBJECT, EFFECT.
func allowsGet(policy, object string) bool {
	fields := lists.Map(strings.Split(policy, ","), strings.TrimSpace)
	matches := func(pattern, text string) bool {
		matched, _ := argoglob.Match(pattern, text) // A malformed pattern allows nothing.
		return matched
	}
	return len(fields) == 6 && matches(fields[2], "applications") && matches(fields[3], "get") && matches(fields[4], object) && fields[5] == "allow"
}

func describeExpiry(expiry time.Time) string {
	if expiry.Before(time.Now()) {
		return "expired on " + expiry.UTC().Format(time.DateOnly)
	}
	return "expires on " + expiry.UTC().Format(time.DateOnly)
}

// checkCertificate checks that the Job will accept the certificate of argocd-server: its expiry, its CA
// and its name.
func (a *argoChecker) checkCertificate(ctx context.Context) error {
	var ca mountedFile
	if file := a.preflight.pod.Flag("--argocd-ca-file"); file != "" {
		var err error
		if ca, err = a.readMountedFile(ctx, file); err != nil {
			return err
		}
		if _, err := cert.ParseCertsPEM(ca.content); err != nil {
			a.addProblem(ca.String()+" is missing or holds no certificate", runTokenScript)
			return nil //nolint:nilerr // it is reported as a problem
		}
	}

	if a.localServer == nil { // Argo CD runs in another cluster.
		return errors.New("the certificate of " + a.serverURL.Host + " is not in this cluster's Argo CD Secrets")
	}
	served, err := a.cluster.Certificate(ctx, a.argoNamespace())
	switch {
	case err != nil:
		return err
	case a.localServer.Insecure:
		return nil // It speaks plain HTTP, and so presents no certificate.
	case served == nil:
		return errors.New("argocd-server has not stored a certificate yet")
	}
	a.checkServedCertificate(served, ca)
	return nil
}

// checkServedCertificate verifies the certificate as the Job will. If ca is zero, the Job uses the public CAs.
func (a *argoChecker) checkServedCertificate(served *inspect.Certificate, ca mountedFile) {
	certificateText := fmt.Sprintf("the certificate in Secret %s/%s", served.Namespace, served.Secret)
	// Certificates that are renewed automatically may always be close to their expiry.
	margin := time.Duration(0)
	if served.Secret == inspect.SelfSignedSecret {
		margin = expiryWarningPeriod
	}
	if time.Until(served.Expiry()) < margin {
		a.addProblem(certificateText+" "+describeExpiry(served.Expiry()), served.RenewalAdvice(a.localServer))
	}

	switch {
	case served.TrustedBy(ca.content): // The Job accepts it.
	case ca.content == nil:
		a.addProblem("no public CA signed "+certificateText, "leave out --system-ca, and "+a.regenerateAdvice())
	default:
		a.addProblem(ca.String()+" does not verify "+certificateText, a.regenerateAdvice()+"; then run the token.sh in that folder")
	}

	name := cmp.Or(a.preflight.pod.Flag("--argocd-server-name"), a.serverURL.Hostname())
	validName := served.NameFor(name) // name itself if the certificate covers it, or else one that it does cover
	if validName != name {
		a.addProblem(certificateText+" is not valid for "+name, a.regenerateAdvice("--argocd-server-name", cmp.Or(validName, "NAME")))
	}
}
