"""Create and change a cluster with Terraform or OpenTofu.

``steps`` plans every change. ``folder`` and ``own_files`` describe the root module to it.
"""
