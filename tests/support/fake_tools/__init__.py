"""Fakes of the tools that exported scripts call. They reject what the real tools reject."""
