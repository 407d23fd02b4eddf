"""A switch to the tool of ``--export`` can be rejected after the user has chosen it."""

from unittest.mock import AsyncMock, Mock

from advisor.actions.export.tool_choice import assess_target
from advisor.errors import DesignError
from advisor.model.vocabulary import Tool
from advisor.tui.screens.decide import tool_switch
from tests.unit.recommend.sessions import open_session


async def test_the_reason_is_shown():
    session = open_session("eks-standard")
    app = Mock(push_screen_wait=AsyncMock(return_value=tool_switch._SWITCH))
    work = Mock(
        design=session.design,
        export_target="cloudformation",
        compute=AsyncMock(return_value=assess_target(session, "kops")),
        answer=AsyncMock(side_effect=DesignError("kops cannot run these pods.")),
    )
    await tool_switch.settle_export_tool(app, work, Tool.KOPS)
    assert "kops cannot run these pods" in app.notify.call_args.args[0]
