"""The commands that write a design for others: ``export``, ``diagram``, ``report``.

Start with the module of the command. ``export_folder`` handles ``export -o DIR``.
"""
