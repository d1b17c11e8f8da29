"""Stands in for the Vault Secrets Operator, which neither Debian nor conda-forge has. It follows release 1.4."""
