"""Deploys a GitOps project on the base `one-node`, and judges it. All of it runs inside the sandbox."""
