"""Plan the steps that create, resume and change a cluster with eksctl.

``changes.plan_steps`` compares two states. ``folder`` calls it for an export and adds ``creation``,
and ``rollout`` calls it for an edit of the user's own files.
"""
