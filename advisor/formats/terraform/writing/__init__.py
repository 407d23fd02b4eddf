"""Generate the files of an exported root module.

Start with ``advisor.formats.terraform.export``, and then the module of the file, such as
``cluster`` or ``nodes``.
"""
