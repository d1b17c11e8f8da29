"""Reads a repository for `drillctl init`. It runs without a network, so charts of other hosts stay unread."""
