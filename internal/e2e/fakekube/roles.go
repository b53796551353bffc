package fakekube

import (
	"net/http"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/component-helpers/auth/rbac/validation"
)

// WithRole returns the API as a user sees it who has a ClusterRole with the rules.
func (s *Server) WithRole(rules []rbacv1.PolicyRule) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if target, isResource := targetOf(r); isResource && !permits(rules, target, r) {
			fail(w, http.StatusForbidden)
			return
		}
		s.ServeHTTP(w, r)
	})
}

func permits(rules []rbacv1.PolicyRule, target target, r *http.Request) bool {
	verb, name := "get", target.name
	if name == "" {
		verb = "list"
		if selector, err := fieldSelector(r); err == nil {
			name, _ = selector.RequiresExactMatch("metadata.name") // RBAC takes it for the name of the request.
		}
	}
	if r.URL.Query().Has("watch") {
		verb = "watch"
	}

	request := rbacv1.PolicyRule{APIGroups: []string{target.group}, Resources: []string{target.resource}, Verbs: []string{verb}}
	if name != "" {
		request.ResourceNames = []string{name}
	}
	isCovered, _ := validation.Covers(rules, []rbacv1.PolicyRule{request})
	return isCovered
}
