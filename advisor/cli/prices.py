"""``prices``: show price age and coverage, refresh prices from AWS, and show what changed."""

from __future__ import annotations

from datetime import UTC, datetime

import click
from click.shell_completion import CompletionItem

from advisor.actions.dates import parse_date
from advisor.cli.common import CommonOptions, common_options
from advisor.cli.options import at_option, color_option, format_option
from advisor.cli.output import detect_screen, print_report, print_status, write_json
from advisor.errors import ExitCode


class _RegionType(click.ParamType[str]):
    """A click parameter type for Regions that have prices."""

    name = "region"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Complete Region names."""
        from advisor.catalog import bundled

        names = bundled().region_names()
        return [CompletionItem(name) for name in names if name.startswith(incomplete)]


class _PriceFamilyType(click.ParamType[str]):
    """A click parameter type for price families, such as EBS."""

    name = "service"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Complete price family names, ignoring case."""
        from advisor.catalog.refresh.items import list_refreshable_services

        wanted = incomplete.lower()
        return [
            CompletionItem(name)
            for name in list_refreshable_services()
            if name.lower().startswith(wanted)
        ]


_regions_option = click.option(
    "--region",
    "regions",
    multiple=True,
    metavar="R",
    type=_RegionType(),
    help="Show only this Region. Repeatable.",
)


@click.group("prices", short_help="Inspect AWS prices or refresh them.")
def prices() -> None:
    """Inspect or refresh the AWS prices used in cost estimates.

    k8s-advisor includes a price snapshot. Refreshed prices are stored locally and replace the
    bundled ones in every command and in the wizard. `cost --format json` shows which of the two
    each line item uses.
    """


@prices.command("refresh", short_help="Download current prices from AWS.")
@click.option(
    "--region",
    "regions",
    multiple=True,
    metavar="R",
    type=_RegionType(),
    help="Region to refresh, or 'all'. Repeatable (default: the Regions of your saved designs).",
)
@click.option(
    "--service",
    "services",
    multiple=True,
    metavar="S",
    type=_PriceFamilyType(),
    help=(
        "Refresh only this service, such as EC2, Spot, SavingsPlans or Versions. Repeatable "
        "(default: all)."
    ),
)
@click.option(
    "--bulk",
    is_flag=True,
    help="Use the public AWS price list files, which are large but need no AWS account.",
)
@click.option(
    "--bulk-url", metavar="URL", help="Download the AWS price list files from this mirror."
)
@click.option(
    "--endpoint",
    "endpoints",
    multiple=True,
    metavar="R",
    help="Call the Price List API only in this Region. Useful if a policy blocks other Regions.",
)
def refresh(
    regions: tuple[str, ...],
    services: tuple[str, ...],
    bulk: bool,
    bulk_url: str | None,
    endpoints: tuple[str, ...],
) -> int:
    """Download current prices from AWS and use them in all later estimates.

    Reads list prices (pricing:GetProducts), Spot prices (ec2:DescribeSpotPriceHistory,
    ec2:DescribeAvailabilityZones), Savings Plans rates
    (savingsplans:DescribeSavingsPlansOfferingRates) and EKS versions
    (eks:DescribeClusterVersions, eks:DescribeAddonVersions) with your credentials. --bulk streams
    the public offer files instead; the EC2 file has about half a gigabyte per region.

    A region without bundled prices can be refreshed too. GovCloud always uses the offer files.

    If a price is missing or inconsistent in the AWS response, it is reported and its previous
    value is kept. If you press Ctrl+C, prices stay unchanged and the next refresh resumes where
    this one stopped. Exits with 3 if any AWS request fails.
    """
    from advisor.actions.refresh_prices import RefreshRequest, plan_refresh
    from advisor.catalog.refresh.client import (
        EXISTING_PRICES_NOTICE,
        PricesUnavailable,
        RefreshCancelled,
    )
    from advisor.catalog.refresh.run import PriceRefreshRun
    from advisor.cli.price_progress import ProgressPrinter, format_names, print_price_changes
    from advisor.store.designs import DesignStore
    from advisor.store.prices import load_price_catalog, open_price_cache

    request = RefreshRequest(regions, services, bulk or bulk_url is not None, bulk_url, endpoints)
    options = plan_refresh(request, DesignStore())
    progress = ProgressPrinter()
    with open_price_cache() as cache:
        run = PriceRefreshRun(options, cache, datetime.now(UTC), progress)
        print_status(f"Downloading prices for {format_names(options.regions)}.")
        try:
            results = run.run()
        except (KeyboardInterrupt, RefreshCancelled):
            progress.clear()
            print_status(
                "Refresh interrupted. Your existing prices are unchanged. Run the same command "
                "to resume."
            )
            raise KeyboardInterrupt from None
        except PricesUnavailable:
            progress.clear()
            raise
    print_price_changes(options.regions)
    failed = any(result.failed for result in results)
    if failed:
        print_status(
            f"Some AWS requests failed. Run the same command to retry them. "
            f"{EXISTING_PRICES_NOTICE}"
        )
    unlisted = sorted(set(options.regions) - set(load_price_catalog().region_names()))
    if unlisted:
        print_status(f"AWS returned no prices for {format_names(unlisted)}. Check the region name.")
    return ExitCode.AWS if failed or unlisted else ExitCode.OK


@prices.command("status", short_help="Show the age and coverage of prices by region.")
@_regions_option
@format_option
@color_option
@common_options(at_option)
def status(regions: tuple[str, ...], output_format: str, common: CommonOptions) -> None:
    """Show the age, origin and coverage of prices by Region.

    "Instance types" counts the instance types that have a price. "Other prices" counts the
    remaining prices that an estimate can need; with a single --region, they are broken down by
    service. "Outdated" counts prices past their age limit, which is much shorter for Spot prices
    than for list prices.
    """
    from advisor.catalog.regions import measure_price_coverage
    from advisor.cost.charges import TARIFFS
    from advisor.report.cost.prices import status_data, status_text
    from advisor.store.prices import load_price_catalog

    today, catalog = parse_date(common.at), load_price_catalog()
    needed = {f"{tariff.service}/{tariff.item}" for tariff in TARIFFS.values()}
    found = [
        measure_price_coverage(catalog.region(name), needed, today)
        for name in dict.fromkeys(regions or catalog.region_names())
    ]
    damaged = catalog.damaged_prices()
    if output_format == "json":
        told = {"eks_versions_as_of": catalog.eks_asked.isoformat() if catalog.eks_asked else None}
        write_json(status_data(found, catalog.as_of, damaged, today) | told)
    else:
        text = status_text(found, catalog.as_of, damaged, today, detect_screen())
        if catalog.eks_asked:
            text = f"EKS versions: refreshed from AWS on {catalog.eks_asked}.\n{text}"
        print_report(text)


@prices.command("coverage", short_help="Show which prices are available by Region and service.")
@_regions_option
@format_option
@color_option
@common_options(at_option)
def coverage(regions: tuple[str, ...], output_format: str, common: CommonOptions) -> None:
    """Show which prices are available by Region and service.

    `all` means that every price an estimate can need is available, `3/6` means three of six, and
    `-` means none. "Presets" counts the presets that are fully priced in the Region. A cost
    estimate marks line items that have no price and excludes them, so its total is a lower bound.
    """
    from advisor.catalog.regions import measure_price_coverage
    from advisor.cost.charges import TARIFFS
    from advisor.cost.preset_prices import list_unpriced_preset_items
    from advisor.report.cost.prices import RegionPresetCoverage, coverage_data, coverage_text
    from advisor.store.prices import load_price_catalog

    today, catalog = parse_date(common.at), load_price_catalog()
    needed = {f"{tariff.service}/{tariff.item}" for tariff in TARIFFS.values()}
    found = [
        RegionPresetCoverage(
            measure_price_coverage(catalog.region(name), needed, today),
            list_unpriced_preset_items(name, catalog, today),
        )
        for name in dict.fromkeys(regions or catalog.region_names())
    ]
    if output_format == "json":
        write_json(coverage_data(found, today))
    else:
        print_report(coverage_text(found, detect_screen()))


@prices.command("diff", short_help="Compare refreshed prices with the bundled prices.")
@_regions_option
@format_option
@color_option
def diff(regions: tuple[str, ...], output_format: str) -> None:
    """Show the refreshed prices that differ from the bundled prices, largest change first.

    Changes of more than 20% are marked with !.
    """
    from advisor.catalog import bundled
    from advisor.catalog.regions import diff_region_prices
    from advisor.report.cost.prices import difference_data, difference_text
    from advisor.store.prices import list_refreshed_regions, load_price_catalog

    catalog = load_price_catalog()
    names = dict.fromkeys(regions or list_refreshed_regions(catalog))
    found = [diff_region_prices(bundled().book(name), catalog.region(name)) for name in names]
    if output_format == "json":
        for each in found:
            write_json(difference_data(each))
        return
    if not found:
        print_status(
            "No prices have been refreshed yet. Run: k8s-advisor prices refresh --region REGION"
        )
        return
    print_report(difference_text(found, detect_screen()))
