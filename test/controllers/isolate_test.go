package controllers

import _ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
