#include "console/requests/text/rollout_columns.h"

#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::GitopsObservation;
using api::PollingState;
using api::RolloutEvidence;

namespace {

Tone rolloutTone(const GitopsObservation &row)
{
    if (row.state == PollingState::Applied)
        return Tone::Good;
    if (row.state == PollingState::Failed)
        return Tone::Bad;
    return row.state == PollingState::AppliedUnverified ? Tone::Warning : Tone::Info;
}

QString rolloutIcon(const GitopsObservation &row)
{
    if (row.state == PollingState::Applied)
        return u"done"_s;
    if (row.state == PollingState::Failed)
        return u"error"_s;
    return row.state == PollingState::AppliedUnverified ? u"warning"_s : u"clock"_s;
}

/// Returns the evidence, or the last error while there is none.
QString whyOf(const GitopsObservation &row)
{
    return row.evidence ? labelOfEvidence(*row.evidence) : row.lastError;
}

} // namespace

std::vector<Column<GitopsObservation>> rolloutColumns()
{
    return {
        {.id = u"application"_s,
         .title = tr("Application"),
         .text = [](const GitopsObservation &row) { return row.applicationName; },
         .width = 176,
         .isName = true},
        {.id = u"state"_s,
         .title = tr("Status"),
         .text = [](const GitopsObservation &row) { return labelOfRollout(row.state); },
         .width = 208,
         .exact = [](const GitopsObservation &row) { return row.state.text(); },
         .tone = rolloutTone,
         .icon = rolloutIcon},
        {.id = u"why"_s, .title = tr("Evidence"), .text = whyOf, .width = 320},
        {.id = u"looked"_s,
         .title = tr("Last checked"),
         .text =
             [](const GitopsObservation &row) {
                 return row.lastPolledAt ? relativeText(*row.lastPolledAt) : QString();
             },
         .width = 128,
         .exact =
             [](const GitopsObservation &row) {
                 return row.lastPolledAt ? exactText(*row.lastPolledAt) : QString();
             }},
    };
}

QString labelOfRollout(const api::OpenEnum<PollingState> &state)
{
    if (state == PollingState::Queued)
        return tr("not checked yet");
    if (state == PollingState::Active)
        return tr("in progress");
    if (state == PollingState::Applied)
        return tr("using the new values");
    if (state == PollingState::Failed)
        return tr("failed");
    if (state == PollingState::AppliedUnverified)
        return tr("not confirmed");
    return state.text();
}

QString labelOfEvidence(const api::OpenEnum<RolloutEvidence> &evidence)
{
    if (evidence == RolloutEvidence::OperationFinished)
        return tr("a sync finished after the change");
    if (evidence == RolloutEvidence::NewRevision)
        return tr("the Git revision changed, which does not prove a rollout");
    if (evidence == RolloutEvidence::WorkloadCreated)
        return tr("new pods were created after the change");
    if (evidence == RolloutEvidence::StablePolls)
        return tr("healthy and synced for three consecutive checks");
    return evidence.text();
}

} // namespace sb::console
