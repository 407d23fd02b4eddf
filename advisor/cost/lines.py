"""A line of a cost estimate: the item, its calculation and the source of its price."""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

from advisor.catalog import Price, Provenance
from advisor.cost.charges import Category, Charge, get_cost_category
from advisor.cost.estimated_rates import basis_of
from advisor.model.vocabulary import Purchase
from advisor.plan.resources import Resource, ResourceKind, ResourceRole
from advisor.text import format_unit_price

CENT = Decimal("0.01")
_ONE = Decimal(1)
_METERED_STEP = Decimal("0.001")


class MissingPrice(NamedTuple):
    """Why there is no price, and the command that can load one."""

    reason: str
    command: str = ""


class CostRange(NamedTuple):
    """A low and a high cost in US dollars per month."""

    low: Decimal
    high: Decimal


Quote = Price | MissingPrice


class Factor(NamedTuple):
    """One factor of a quantity: ``730 h``, ``64 GB``, or ``5840 requests / 1000``."""

    value: Decimal
    unit: str = ""
    per: int = 1

    def __str__(self) -> str:
        text = f"{format_plain_number(self.value)} {self.unit}".rstrip()
        return f"{text} / {self.per}" if self.per != 1 else text


class Line(NamedTuple):
    """One cost line. ``amount`` is ``quantity`` times ``unit_price``, in US dollars per month.

    An unpriced line has ``None`` for ``unit_price`` and ``amount``, explains why in ``reason``, and
    is excluded from totals. ``note`` holds the usage calculation or other remarks. ``group`` is the
    node group or component. ``zone`` is ``None`` for items outside a single AZ, including all
    metered usage, which the workload profile does not assign to AZs.
    """

    resource: str
    kind: ResourceKind
    role: ResourceRole
    category: Category
    group: str
    zone: str | None
    charge: Charge
    description: str
    factors: tuple[Factor, ...]
    quantity: Decimal
    unit: str
    unit_price: Price | None
    amount: Decimal | None
    note: str = ""
    reason: str = ""
    command: str = ""
    """For an unpriced line, the command that can load the price."""
    commitment: Purchase | None = None
    """The Savings Plan or Reserved Instance that `amount` assumes."""
    on_demand_amount: Decimal | None = None
    """For a line with a commitment, what the same instances cost without it."""
    spot_range: CostRange | None = None
    """For a Spot line, the amount at low and at high Spot prices."""
    is_assumed: bool = False
    """Whether the item or its quantity rests on a value that an import assumed."""
    region: str = ""
    """The Region of the item, if it is not that of the primary cluster."""
    instance_type: str = ""
    """For a line with instance hours, their type if it is known."""
    is_spot: bool = False

    @property
    def separate_service(self) -> str:
        """The service that charges for each node, but that no view counts as a cost of nodes."""
        return "GuardDuty" if self.charge is Charge.RUNTIME_MONITORING else ""

    @property
    def formula(self) -> str:
        """The calculation as text, such as ``3 x 730 h x $0.048``."""
        price = format_unit_price(self.unit_price.usd) if self.unit_price else "unknown price"
        parts = [str(each) for each in self.factors if each != _SINGLE]
        return " x ".join([*parts, price])

    @property
    def provenance(self) -> Provenance | None:
        """Source, date and kind of the unit price; ``None`` when there is no price."""
        return self.unit_price.provenance if self.unit_price else None


_SINGLE = Factor(_ONE)


def price_line(
    resource: Resource,
    charge: Charge,
    description: str,
    factors: tuple[Factor, ...],
    unit: str,
    quote: Quote,
    note: str = "",
    *,
    metered: bool = False,
) -> Line:
    """Build a cost line for ``resource``, with the amount rounded half up to the cent."""
    quantity = _ONE
    for factor in factors:
        quantity *= factor.value if factor.per == 1 else factor.value / factor.per
    price = quote if isinstance(quote, Price) else None
    if price is not None and (basis := basis_of(price)):
        note = "; ".join(filter(None, (f"estimated: {basis}", note)))
    return Line(
        resource=resource.name,
        kind=resource.kind,
        role=resource.role,
        category=get_cost_category(resource),
        group=resource.group,
        zone=None if metered else resource.zone,
        charge=charge,
        description=f"{description} in {resource.region}" if resource.region else description,
        factors=factors,
        quantity=quantity,
        unit=unit,
        unit_price=price,
        amount=round_to_cents(quantity * price.usd) if price else None,
        note=note,
        reason=quote.reason if isinstance(quote, MissingPrice) else "",
        command=quote.command if isinstance(quote, MissingPrice) else "",
        region=resource.region or "",
    )


def quantity_factor(resource: Resource) -> Factor:
    """Return the resource's quantity as a factor."""
    return _SINGLE if resource.quantity == 1 else Factor(Decimal(resource.quantity))


def round_metered_amount(amount: Decimal) -> Decimal:
    """Round a metered amount half up to three decimal places, for display and pricing."""
    return amount.quantize(_METERED_STEP, ROUND_HALF_UP)


def round_to_cents(usd: Decimal) -> Decimal:
    """Round US dollars half up to the cent."""
    return usd.quantize(CENT, ROUND_HALF_UP)


def format_plain_number(value: Decimal) -> str:
    """Format ``value`` without an exponent or trailing zeros."""
    text = f"{value:f}"
    return text.rstrip("0").rstrip(".") if "." in text else text
