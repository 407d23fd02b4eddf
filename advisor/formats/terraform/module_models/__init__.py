"""Built-in models of popular public modules, for calls whose source is not downloaded.

An unknown input never falls back to a default: it makes an argument unknown, or the existence of a
resource. Resources have the addresses that they have in the module.

Start with ``eks_cluster`` or ``vpc``. ``inputs`` reads the arguments of a call.
"""
