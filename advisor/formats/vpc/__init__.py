"""Read an existing VPC from the replies of EC2, and convert it to the answers of a design.

Start with ``selection``.
"""
