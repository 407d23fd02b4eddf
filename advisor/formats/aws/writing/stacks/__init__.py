"""Builds and deploys the CloudFormation stacks that several EKS exports contain.

Start with ``template``. ``steps`` deploys one, and ``intrinsics`` builds its functions.
"""
