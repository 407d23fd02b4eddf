"""Run an exported folder with the real kops command line. Start with ``cluster``."""
