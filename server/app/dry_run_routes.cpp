#include "server/app/dry_run_routes.h"

#include "server/app/inner_calls.h"
#include "server/platform/rest/prefer_header.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::handlers {

namespace {

api::DryRunResponse dryRunResponseFrom(const Response &response)
{
    return {.status = response.status, .body = QJsonDocument::fromJson(response.body).object()};
}

void addFindings(const DryRunParts &parts, const Request &outer, api::DryRunWithLosses &result)
{
    if (!outer.call.actor.holdsGlobally(permissions::policyEdit))
        return;
    if (!preferenceOf(outer, "no-findings"))
        result.findings = orRefuse(parts.policies.lint(outer.call));
    if (preferenceOf(outer, "policy-ties"))
        result.policyTies = orRefuse(parts.policies.ties());
}

/// Runs the calls and adds their responses to `result`. Returns false if the timeout expires before
/// the last call starts.
bool collectResponses(const DryRunParts &parts, InnerCalls calls, api::DryRun &result)
{
    const auto end = std::chrono::steady_clock::now() + parts.timeout;
    for (std::size_t at = 0; at < calls.size(); ++at) {
        if (std::chrono::steady_clock::now() >= end)
            return false;
        Request inner = calls.requestAt(at);
        const Response response = parts.pipeline(inner);
        calls.noteResponse(at, response);
        result.responses.push_back(dryRunResponseFrom(response));
    }
    return true;
}

/// Besides deletes, this covers status changes, because projects are archived instead of deleted,
/// and role edits, which can remove permissions.
bool mayRemoveSomething(const api::DryRunCall &call)
{
    return call.method == api::DryRunMethod::Delete || call.path.endsWith(u"/status") ||
           call.path.contains(u"/roles/");
}

/// Returns whether the call could take access away from someone. Removing a policy or workflow
/// can't, because no grant depends on them.
bool mayTakeAccess(const api::DryRunCall &call)
{
    return mayRemoveSomething(call) && !call.path.contains(u"/policies/") &&
           !call.path.contains(u"/workflows/");
}

/// Runs the calls and computes their effect. Lost access is only computed if `withLosses` is set,
/// because that evaluates all grants twice, which is too expensive for every form preview.
api::DryRunWithLosses responsesTo(const DryRunParts &parts, const Request &outer,
                                  const InnerCalls &calls, bool withLosses)
{
    api::DryRunWithLosses result;
    const auto changes = [&] { return collectResponses(parts, calls, result); };
    result.effect = parts.coverage.effectOf(outer.call, calls.writes(), [&] {
        if (!withLosses)
            return changes();
        result.losses = parts.coverage.lossesOf(outer.call, changes);
        return result.losses.has_value();
    });
    if (result.effect)
        addFindings(parts, outer, result);
    return result;
}

} // namespace

void addDryRunRoute(Routes &routes, const DryRunParts &parts)
{
    // Each inner call is authorized as if it were sent separately, so this route needs no
    // permission.
    routes.post(paths::dryRun, [parts, &table = routes.table](const Request &request) {
        const http::Router router(table);
        const auto input = seriesFrom<api::DryRunInput>(request);
        const InnerCalls calls(router, request, input.calls);
        const bool takesAccess = std::ranges::any_of(input.calls, mayTakeAccess);
        // Check all calls up front, so that a route that isn't allowed in a series is rejected
        // before anything changes.
        api::DryRunWithLosses result;
        for (std::size_t at = 0; at < calls.size(); ++at) {
            if (const auto refusal = parts.refusal(calls.requestAt(at)))
                result.responses.push_back(dryRunResponseFrom(*refusal));
        }
        // If none of the calls is permitted, nothing can change. Skip the dry run, so that it
        // doesn't delay other users' dry runs.
        if (result.responses.size() == calls.size())
            addFindings(parts, request, result);
        else
            orRefuse(parts.dryRun.perform(
                request.call, [&] { result = responsesTo(parts, request, calls, takesAccess); }));
        if (result.effect && !takesAccess && std::ranges::any_of(input.calls, mayRemoveSomething))
            result.losses.emplace();
        return respondWith(result);
    });
}

} // namespace sb::handlers
