"""On-disk storage: saved designs and their history, crash recovery and settings.

Everything is stored in one folder (``home``). This package never prints or prompts.

Start with ``designs``. ``output_folder`` writes an exported folder.
"""
