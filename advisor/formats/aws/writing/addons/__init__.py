"""The add-ons of an EKS export, with their configuration and IAM permissions.

Start with ``installation``, which decides what EKS installs. ``identities`` gives the controllers
their credentials.
"""
