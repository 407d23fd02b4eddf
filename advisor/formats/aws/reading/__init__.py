"""Read the design fields of an EKS cluster from AWS resources.

Start with ``advisor.formats.aws.reader``, which reads the parts in order. ``context`` has their
shared state.
"""
