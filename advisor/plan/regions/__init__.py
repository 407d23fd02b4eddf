"""Plans what a design has in other Regions: backup copies, standby clusters and failover.

Start with ``other_regions``.
"""
