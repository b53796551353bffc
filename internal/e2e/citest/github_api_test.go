package citest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/assert"
)

const (
	actionsBot = "github-actions[bot]"
	// Only writeToken has the permission contents: write.
	readToken, writeToken = "made-up", "made-up-to-write"
)

// githubAPI imitates pull request 7 of org/fleet, whose branch is botBranch in the job's repository. It follows
// GitHub's reference for issue comments, pull requests, a collaborator's permission and createCommitOnBranch.
type githubAPI struct {
	job      *job
	comments []comment
	lastID   int

	state, headRepository, defaultBranch string
	// failingMethod is an HTTP method whose requests fail, or "".
	failingMethod string
	isProtected   bool
	// beforeCommit runs when the mutation arrives. It may be nil.
	beforeCommit func()
}

func newGitHubAPI(j *job) *githubAPI {
	return &githubAPI{job: j, lastID: 4000000000, state: "open", headRepository: "org/fleet", defaultBranch: "main"}
}

func (g *githubAPI) handler() http.Handler {
	const repository = "/repos/org/fleet/"
	mux := http.NewServeMux()
	route := func(pattern string, answer func(*http.Request) (int, any)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			assert.Contains(g.job.t, []string{"Bearer " + readToken, "Bearer " + writeToken}, r.Header.Get("Authorization"))
			if r.Method == g.failingMethod {
				w.WriteHeader(http.StatusBadGateway)
				return
			}
			status, body := answer(r)
			w.WriteHeader(status)
			if body != nil {
				assert.NoError(g.job.t, json.NewEncoder(w).Encode(body))
			}
		})
	}
	route("GET "+repository+"issues/7/comments", func(*http.Request) (int, any) { return http.StatusOK, append([]comment{}, g.comments...) })
	route("POST "+repository+"issues/7/comments", func(r *http.Request) (int, any) { return http.StatusCreated, g.post(actionsBot, g.bodyOf(r)) })
	route(repository+"issues/comments/{id}", g.serveComment)
	route("GET "+repository+"pulls/7", func(*http.Request) (int, any) {
		return http.StatusOK, map[string]any{
			"state": g.state,
			"head":  map[string]any{"ref": botBranch, "sha": g.head(), "repo": values{"full_name": g.headRepository}},
			"base":  map[string]values{"repo": {"default_branch": g.defaultBranch}},
		}
	})
	route("GET "+repository+"collaborators/{login}/permission", func(r *http.Request) (int, any) {
		role := r.PathValue("login") // Each user is named after their role.
		base := values{"admin": "admin", "maintain": "write", "write": "write", "triage": "read", "read": "read"}[role]
		if base == "" {
			return http.StatusNotFound, nil
		}
		return http.StatusOK, values{"permission": base, "role_name": role}
	})
	route("POST /graphql", func(r *http.Request) (int, any) {
		oid, err := g.createCommitOnBranch(r)
		if err != nil {
			return http.StatusOK, map[string]any{"data": map[string]any{"createCommitOnBranch": nil}, "errors": []values{{"message": err.Error()}}}
		}
		return http.StatusOK, json.RawMessage(`{"data": {"createCommitOnBranch": {"commit": {"oid": "` + oid + `"}}}}`)
	})
	return mux
}

func (g *githubAPI) bodyOf(r *http.Request) string {
	var sent comment
	assert.NoError(g.job.t, json.NewDecoder(r.Body).Decode(&sent))
	assert.LessOrEqual(g.job.t, len([]rune(sent.Body)), 65536)
	return sent.Body
}

func (g *githubAPI) post(author, body string) comment {
	g.lastID++
	g.comments = append(g.comments, comment{ID: g.lastID, Body: body, User: values{"login": author}})
	return g.comments[len(g.comments)-1]
}

func (g *githubAPI) serveComment(r *http.Request) (int, any) {
	i := slices.IndexFunc(g.comments, func(c comment) bool { return strconv.Itoa(c.ID) == r.PathValue("id") })
	switch {
	case i < 0:
		return http.StatusNotFound, nil
	case r.Method == http.MethodDelete:
		g.comments = slices.Delete(g.comments, i, i+1)
		return http.StatusNoContent, nil
	case r.Method == http.MethodPatch:
		g.comments[i].Body = g.bodyOf(r)
	}
	return http.StatusOK, g.comments[i]
}

// reportComment returns the action's comment, which is empty if there is none.
func (g *githubAPI) reportComment() *comment {
	for i, c := range g.comments {
		if c.User["login"] == actionsBot && strings.HasPrefix(c.Body, "<!-- rollout-pin ") {
			return &g.comments[i]
		}
	}
	return new(comment)
}

func (g *githubAPI) head() string {
	out, err := g.job.run(`git rev-parse "$BOT_BRANCH"`)
	assert.NoError(g.job.t, err, out)
	return strings.TrimSpace(out)
}

// commitInput has the fields of CreateCommitOnBranchInput.
type commitInput struct {
	Branch          struct{ RepositoryNameWithOwner, BranchName string }
	ExpectedHeadOid string
	Message         struct{ Headline, Body string }
	FileChanges     struct {
		Additions []struct {
			Path     string
			Contents []byte // in base64
		}
		Deletions []struct{ Path string }
	}
}

func (g *githubAPI) createCommitOnBranch(r *http.Request) (oid string, err error) {
	var request struct {
		Query     string
		Variables struct{ Input commitInput }
	}
	decoder := json.NewDecoder(r.Body)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&request); err != nil {
		return "", err
	}
	assert.Equal(g.job.t, "mutation($input: CreateCommitOnBranchInput!) { createCommitOnBranch(input: $input) { commit { oid } } }", request.Query)
	if g.beforeCommit != nil {
		g.beforeCommit()
	}

	in := request.Variables.Input
	switch {
	case r.Header.Get("Authorization") != "Bearer "+writeToken:
		return "", fmt.Errorf("the token cannot write to %s", in.Branch.RepositoryNameWithOwner)
	case in.Branch.RepositoryNameWithOwner != "org/fleet" || in.Branch.BranchName != botBranch:
		return "", fmt.Errorf("no branch %v", in.Branch)
	case g.isProtected:
		return "", fmt.Errorf("the branch\n%s is protected", botBranch)
	case in.ExpectedHeadOid != g.head():
		return "", fmt.Errorf("expected the branch to point to %q", in.ExpectedHeadOid)
	}
	return g.commit(in)
}

// commit stores the contents as they are, and does not touch the checkout.
func (g *githubAPI) commit(in commitInput) (oid string, err error) {
	var stream strings.Builder
	message := in.Message.Headline + "\n\n" + in.Message.Body
	fmt.Fprintf(&stream, "commit refs/heads/%s\ncommitter %s <bot@example.com> 2000000000 +0000\ndata %d\n%s\nfrom %s\n", botBranch, actionsBot, len(message), message, in.ExpectedHeadOid)
	for _, f := range in.FileChanges.Additions {
		fmt.Fprintf(&stream, "M 100644 inline %s\ndata %d\n%s\n", f.Path, len(f.Contents), f.Contents)
	}
	for _, f := range in.FileChanges.Deletions {
		fmt.Fprintf(&stream, "D %s\n", f.Path)
	}
	if err := os.WriteFile(filepath.Join(g.job.temp, "commit"), []byte(stream.String()), 0o600); err != nil {
		return "", err
	}
	if out, err := g.job.run(`git fast-import --quiet <"$HOME/commit"`); err != nil {
		return "", fmt.Errorf("%s: %w", out, err)
	}
	return g.head(), nil
}
