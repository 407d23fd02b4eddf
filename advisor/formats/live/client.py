"""A read-only AWS client with pagination, and the errors that it raises."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any, Final

from advisor.catalog.refresh.client import (
    AwsErrorKind,
    InvalidResponseError,
    classify_aws_error,
    format_aws_error,
)
from advisor.errors import AdvisorError, ExitCode, NotFoundError, did_you_mean
from advisor.formats.live.policy import (
    ACTIONS,
    READABLE_TYPES,
    RESOURCE_TYPES,
    AwsResourceType,
    format_statement,
    get_iam_action,
)
from advisor.model.text import printable
from advisor.text import join_first

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.live import LiveCluster


# User-facing errors of a live import.

_SHOWN = 8


class ClusterUnavailable(AdvisorError):
    """The cluster could not be read from AWS."""

    exit_code = ExitCode.AWS


class NoCredentials(ClusterUnavailable):
    """AWS credentials are missing, expired or invalid."""

    def __init__(self, reason: str, region: str = "") -> None:
        """Pass ``region`` if the error could also mean that the Region is not enabled."""
        elsewhere = (
            f" This error also occurs if the Region {region} is not enabled for your account."
        )
        super().__init__(
            f"Cannot authenticate to AWS: {reason}.",
            hint="Sign in with `aws sso login`, or select a profile with --profile or AWS_PROFILE."
            + (elsewhere if region else "")
            + " Run `k8s-advisor import --policy` to print the required IAM permissions.",
        )


class NoPermission(ClusterUnavailable):
    """The credentials lack permission to describe the cluster."""

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"Cannot describe the cluster because AWS denied access: {reason}.",
            hint=(
                f"Add this statement to your IAM policy: "
                f"{format_statement(RESOURCE_TYPES['cluster'].actions)}. Run `k8s-advisor import "
                f"--policy` "
                f"to print the full policy."
            ),
        )


class NoNetwork(ClusterUnavailable):
    """EKS does not respond."""

    def __init__(self, reason: str, region: str) -> None:
        super().__init__(
            f"Cannot connect to AWS: {reason}.",
            hint=(
                f"Check your network connection and proxy (HTTPS_PROXY), and confirm that "
                f"{printable(region)} is the correct Region."
            ),
        )


class Throttled(ClusterUnavailable):
    """EKS still throttles requests after retries."""

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"AWS is still throttling requests after several retries: {reason}.",
            hint="Try again in a few minutes. Other clients may be using the account's API quota.",
        )


class InvalidAwsResponse(ClusterUnavailable):
    """EKS returned an error, or the response did not come from EKS."""

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"Cannot read the cluster because AWS returned an invalid response: {reason}.",
            hint=(
                "Try again. If the error persists, check https://health.aws.amazon.com and your "
                "proxy settings (HTTPS_PROXY, AWS_ENDPOINT_URL)."
            ),
        )


class UnknownCluster(NotFoundError):
    """The Region has no EKS cluster with this name."""

    def __init__(self, name: str, region: str, known: Sequence[str] | None) -> None:
        """``known`` lists the Region's clusters, or is None if they could not be listed."""
        if known is None:
            otherwise = (
                "Check the name, --region and --profile. To see the available clusters here, "
                "allow eks:ListClusters."
            )
        elif known:
            listed = join_first([printable(each) for each in known], _SHOWN)
            otherwise = (
                f"Clusters in this Region: {listed}. To look elsewhere, set --region or --profile."
            )
        else:
            otherwise = (
                "The account has no EKS clusters in this Region. Check --region and --profile."
            )
        super().__init__(
            f'There is no EKS cluster "{printable(name)}" in {printable(region)}.',
            hint=did_you_mean(name, known or (), otherwise=otherwise),
        )


class NotAnEksCluster(AdvisorError):
    """The cluster is only registered with EKS, so AWS does not have its configuration."""

    def __init__(self, name: str) -> None:
        super().__init__(
            f'Cannot import "{printable(name)}": the cluster is registered with EKS but runs '
            f"elsewhere, so AWS does not have its configuration.",
            hint="Import the files that the cluster was created from.",
        )


Tree = dict[str, Any]

_MOST_PAGES: Final = 1_000
_JSON: Final = frozenset({"eks", "logs"})
"""Services with JSON responses, which include empty lists."""
_DISABLED_REGION_ERRORS: Final = frozenset({"UnrecognizedClientException", "InvalidClientTokenId"})
"""Error codes returned by a Region that the account has not enabled."""
_NOT_FOUND_ERRORS: Final = frozenset(
    {"ResourceNotFoundException", "InvalidLaunchTemplateId.NotFound",
     "InvalidLaunchTemplateId.NotFoundException", "InvalidLaunchTemplateId.VersionNotFound",
     "LoadBalancerNotFound"}
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class AwsRetrySettings:
    """Timeouts and retry counts for AWS requests.

    The first request uses ``first_attempts``, so that an unreachable endpoint fails quickly.
    """

    connect_seconds: float = 5
    read_seconds: float = 20
    attempts: int = 6
    first_attempts: int = 3


@dataclass(frozen=True, slots=True)
class UnreadResourceType:
    """A resource type that could not be read, with the reason and a remedy."""

    part: AwsResourceType
    reason: str
    remedy: str = ""


class ResourceReadError(Exception):
    """A resource type cannot be read. The import continues without it.

    ``gone`` means that the requested resource no longer exists.
    """

    def __init__(self, unread: UnreadResourceType, *, gone: bool = False) -> None:
        super().__init__(unread.reason)
        self.unread = unread
        self.gone = gone


class ReadOnlyAwsClient:
    """A read-only AWS client for one Region and one profile."""

    def __init__(
        self, region: str, profile: str | None, timing: AwsRetrySettings | None = None
    ) -> None:
        self.region = region
        self._profile = profile
        self._timing = timing or AwsRetrySettings()
        self._clients: dict[tuple[str, bool], Any] = {}
        self._session: Any = None

    def close(self) -> None:
        """Close the connections."""
        for client in self._clients.values():
            client.close()
        self._clients.clear()

    def send_first_request(self, service: str, operation: str, key: str, **asked: Any) -> Any:
        """Send the first request and return ``key`` from the response, or None if not found.

        Raises:
            ClusterUnavailable: the request failed.
        """
        try:
            return convert_to_json_types(self._call(service, operation, asked, first=True, key=key))
        except ClusterUnavailable:
            raise
        except Exception as error:  # noqa: BLE001 - boto3 raises many classes; all mean this
            if get_aws_error_code(error) == "ResourceNotFoundException":
                return None
            raise self._convert_first_request_error(error) from None

    def fetch_one(self, part: str, service: str, operation: str, key: str, **asked: Any) -> Any:
        """Return ``key`` from the response. May raise ``ResourceReadError``."""
        return self._call_with_error_mapping(
            part, lambda: convert_to_json_types(self._call(service, operation, asked, key=key))
        )

    def fetch_all_pages(
        self, part: str, service: str, operation: str, key: str, **asked: Any
    ) -> list[Any]:
        """Return the items under ``key`` from all pages. May raise ``ResourceReadError``."""
        found: list[Any] = self._call_with_error_mapping(
            part, lambda: list(self._paginate(service, operation, key, asked))
        )
        return found

    def _call_with_error_mapping(self, part: str, ask: Callable[[], Any]) -> Any:
        try:
            return ask()
        except ClusterUnavailable:
            raise
        except Exception as error:  # noqa: BLE001 - see above
            if classify_aws_error(error) is AwsErrorKind.CREDENTIALS:
                raise NoCredentials(format_aws_error(error)) from None
            gone = get_aws_error_code(error) in _NOT_FOUND_ERRORS
            raise ResourceReadError(
                describe_read_failure(READABLE_TYPES[part], error), gone=gone
            ) from None

    def _paginate(
        self, service: str, operation: str, key: str, asked: dict[str, Any]
    ) -> Iterator[Any]:
        """Yield the items of every page, using the service's paginator."""
        client = self._client(service)
        assert_operation_in_policy(service, operation)
        method = _get_boto3_method_name(operation)
        if not client.can_paginate(method):
            yield from _extract_response_items(getattr(client, method)(**asked), service, key)
            return
        for number, page in enumerate(client.get_paginator(method).paginate(**asked)):
            if number >= _MOST_PAGES:
                raise InvalidResponseError(f"AWS returned more than {_MOST_PAGES:,} pages")
            yield from _extract_response_items(page, service, key)

    def _call(
        self, service: str, operation: str, asked: dict[str, Any], *, key: str, first: bool = False
    ) -> Any:
        assert_operation_in_policy(service, operation)
        client = self._client(service, first=first)
        return _require_response_field(
            getattr(client, _get_boto3_method_name(operation))(**asked), key
        )

    def _client(self, service: str, *, first: bool = False) -> Any:
        if (service, first) not in self._clients:
            attempts = self._timing.first_attempts if first else self._timing.attempts
            self._clients[service, first] = self._get_session().client(
                service, region_name=self.region, config=self._config(attempts)
            )
        return self._clients[service, first]

    def _get_session(self) -> Any:
        if self._session is None:
            from boto3.session import Session

            self._session = Session(profile_name=self._profile)
        return self._session

    def _config(self, attempts: int) -> Any:
        from botocore.config import Config

        return Config(
            connect_timeout=self._timing.connect_seconds,
            read_timeout=self._timing.read_seconds,
            retries={"mode": "adaptive", "total_max_attempts": attempts},
        )

    def _convert_first_request_error(self, error: Exception) -> ClusterUnavailable:
        """Convert a failure of the first request to a user-facing error."""
        reason = format_aws_error(error)
        match classify_aws_error(error):
            case AwsErrorKind.CREDENTIALS:
                unknown = get_aws_error_code(error) in _DISABLED_REGION_ERRORS
                return NoCredentials(reason, self.region if unknown else "")
            case AwsErrorKind.DENIED:
                return NoPermission(reason)
            case AwsErrorKind.NETWORK:
                return NoNetwork(reason, self.region)
            case AwsErrorKind.THROTTLED:
                return Throttled(reason)
            case _:
                return InvalidAwsResponse(reason)


@dataclass(frozen=True, slots=True)
class ClusterFetchContext:
    """The state of fetching one cluster. Responses accumulate in ``tree``."""

    aws: ReadOnlyAwsClient
    name: str
    tree: Tree


def assert_operation_in_policy(service: str, operation: str) -> None:
    """Assert that the operation is in the documented IAM policy."""
    assert get_iam_action(service, operation) in ACTIONS, (
        f"{service}:{operation} is not in the policy"
    )


def describe_read_failure(part: AwsResourceType, error: Exception) -> UnreadResourceType:
    """Describe why a resource type could not be read."""
    reason = format_aws_error(error)
    match classify_aws_error(error):
        case AwsErrorKind.DENIED:
            action = find_denied_action(error) or " or ".join(part.actions)
            remedy = f"add the IAM statement {format_statement(part.actions)}"
            return UnreadResourceType(
                part, f"AWS returned {get_aws_error_code(error)} for {action}", remedy
            )
        case AwsErrorKind.THROTTLED:
            return UnreadResourceType(
                part, f"AWS throttled the request: {reason}", "try again in a few minutes"
            )
        case AwsErrorKind.NETWORK:
            return UnreadResourceType(
                part, f"AWS did not respond: {reason}", "check your network connection and proxy"
            )
        case _:
            return UnreadResourceType(
                part, f"AWS returned an invalid response: {reason}", "try again later"
            )


def get_aws_error_code(error: Exception) -> str:
    """Return the AWS error code, or "" for other exceptions."""
    response = getattr(error, "response", None)
    found = response.get("Error", {}).get("Code", "") if isinstance(response, dict) else ""
    return str(found)


def find_denied_action(error: Exception) -> str:
    """Return the denied IAM action, if the error names its operation."""
    operation = getattr(error, "operation_name", "")
    return next((each for each in ACTIONS if each.endswith(f":{operation}")), "")


def _get_boto3_method_name(operation: str) -> str:
    from botocore import xform_name

    return str(xform_name(operation))


def _require_response_field(answer: Any, key: str) -> Any:
    """Return a required response field. boto3 parses a truncated or proxy response as empty."""
    found = answer.get(key) if isinstance(answer, dict) else None
    if found is None:
        raise InvalidResponseError(f"the response has no {key} field")
    return found


def _extract_response_items(answer: Any, service: str, key: str) -> list[Any]:
    if service not in _JSON and isinstance(answer, dict) and answer.get(key) is None:
        return []  # XML omits empty lists; a proxy's page would not have parsed
    found = _require_response_field(answer, key)
    if not isinstance(found, list):
        raise InvalidResponseError(f"{key} in the response is not a list")
    return [convert_to_json_types(each) for each in found]


def convert_to_json_types(value: Any) -> Any:
    """Convert a response value to JSON types: dates become strings and bytes are dropped."""
    match value:
        case dict():
            return {str(key): convert_to_json_types(each) for key, each in value.items()}
        case list() | tuple():
            return [convert_to_json_types(each) for each in value]
        case date():
            return value.isoformat()
        case bytes():
            return ""
        case _:
            return value


# Region selection: the explicit Region, else the environment's or the profile's.

_REGION: Final = re.compile(r"[a-z]{2,4}(?:-[a-z]+)+-[0-9]")


def resolve_region(cluster: LiveCluster, catalog: Catalog) -> str:
    """Return the Region to query.

    Raises:
        NotFoundError: the Region does not exist.
        AdvisorError: no Region is set.
        NoCredentials: the profile does not exist, or the AWS config files cannot be read.
    """
    session = _create_session(cluster.profile)
    # The AWS CLI prefers AWS_REGION; boto3 reads only AWS_DEFAULT_REGION and the profile.
    region = cluster.region or os.environ.get("AWS_REGION") or session.region_name
    if not region:
        raise AdvisorError(
            "Cannot import the cluster: no AWS Region is set.",
            hint=(
                "Pass --region (for example, --region eu-central-1), set AWS_REGION, or set a "
                "region in your AWS profile."
            ),
        )
    known = {*catalog.region_names(), *_list_eks_regions(session)}
    if region not in known or not _REGION.fullmatch(region):
        raise NotFoundError(
            f'Unknown AWS Region "{printable(region)}".',
            hint=did_you_mean(region, known, otherwise="Example: --region eu-central-1."),
        )
    return str(region)


def _create_session(profile: str | None) -> Any:
    from boto3.session import Session

    try:
        return Session(profile_name=profile)
    except Exception as error:  # noqa: BLE001 - botocore raises many classes; all mean this
        raise NoCredentials(format_aws_error(error)) from None


def _list_eks_regions(session: Any) -> set[str]:
    return {
        region
        for partition in session.get_available_partitions()
        for region in session.get_available_regions("eks", partition_name=partition)
    }
