#include "cli/requests/submit/set_checks.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/secret_size.h"
#include "shared/api/store_rules.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::MemberCheck;
using client::SetDraft;

namespace {

std::vector<MemberCheck> checksOf(Session &session, SetDraft all)
{
    std::vector<MemberCheck> checks;
    for (const Batch &batch : batchesOf(all.members.size())) {
        const auto checked =
            session.orStop(session.tryCall(session.requests().checkSet, batch.takeFrom(all)));
        if (checked.members.size() != batch.size)
            stop(u"The server did not check every request in the set."_s, exit_codes::unavailable);
        checks.append_range(checked.members);
    }
    return checks;
}

/// Returns a set that changes each target's whole value to a placeholder.
SetDraft setOfPlaceholders(const RequestTargets &targets, const QString &reasonSuffix = {})
{
    SetDraft set = setOf(client::SetType::Patch, targets, reasonSuffix);
    for (client::SetMemberDraft &member : set.members)
        member.values.push_back({.keyName = api::valueKey.toString()});
    return set;
}

api::RequestPreview previewIn(const MemberCheck &check)
{
    return check.preview.value_or(
        api::RequestPreview{.plainKeys = check.plainKeys, .plainText = check.plainText});
}

void takePreview(RequestTarget &target, const MemberCheck &check)
{
    const auto &preview = target.preview.emplace(previewIn(check));
    // New secrets in a folder aren't looked up by name, so only the preview says that they're
    // missing.
    if (target.state == api::SecretState::Unknown &&
        (preview.warnings.contains("unseen_secret"_L1) ||
         preview.warnings.contains("deleted_secret"_L1)))
        target.state = api::SecretState::Missing;
}

/// Previews the members, and again those whose warnings may soon change, until there are none or
/// `end` has passed. Returns the first checks, since only those cover the members together.
std::vector<MemberCheck> previewSet(Session &session, RequestTargets &targets,
                                    const std::function<SetDraft()> &makeSet,
                                    const QDeadlineTimer &end)
{
    auto checks = checkWithoutReason(session, makeSet());
    for (std::size_t at = 0; at < targets.size(); ++at)
        takePreview(targets[at], checks[at]);
    // Back off, because each call previews up to 50 secrets.
    for (auto pause = 250ms; !end.hasExpired(); pause *= 2) {
        SetDraft all = makeSet();
        SetDraft unsettled{.type = all.type};
        std::vector<RequestTarget *> waiting;
        for (std::size_t at = 0; at < targets.size(); ++at) {
            if (awaitsKeys(targets[at].preview.value(), !targets[at].importedKeys.isEmpty())) {
                unsettled.members.push_back(std::move(all.members[at]));
                waiting.push_back(&targets[at]);
            }
        }
        if (waiting.empty())
            break;
        (void)client::pauseFor(std::min(pause, std::chrono::milliseconds(end.remainingTime())), {});
        const auto later = checkWithoutReason(session, std::move(unsettled));
        for (std::size_t at = 0; at < waiting.size(); ++at)
            takePreview(*waiting[at], later[at]);
    }
    return checks;
}

} // namespace

void checkFitTogether(const RequestTargets &targets)
{
    if (targets.size() < 2)
        return;
    checkSecretCount(std::ssize(targets));
    const RequestTarget &first = targets.front();
    const auto refuse = [&](const RequestTarget &other, const QString &difference) {
        stop(terminalSafe(u"%1 and %2 are in different %3, so they can't be decided together. "
                          u"Request them separately."_s.arg(core::quoted(first.name),
                                                            core::quoted(other.name), difference)),
             exit_codes::refused);
    };
    for (const RequestTarget &target : targets) {
        const client::RequestDraft &draft = target.draft;
        if (lockOf(draft))
            stop(terminalSafe(u"%1 is locked, so it can't be decided together with other secrets. "
                              u"Request it separately."_s.arg(core::quoted(target.name))),
                 exit_codes::refused);
        if (draft.targetProviderType != first.draft.targetProviderType ||
            draft.clusterName != first.draft.clusterName)
            refuse(target, u"stores"_s);
        if (draft.project != first.draft.project || draft.environment != first.draft.environment)
            refuse(target, u"environments"_s);
    }
}

SetDraft setOf(client::SetType type, const RequestTargets &targets, const QString &reasonSuffix)
{
    SetDraft set{.type = type};
    for (const RequestTarget &target : targets) {
        set.members.push_back({.draft = target.draft});
        if (!reasonSuffix.isEmpty())
            set.members.back().draft.justification =
                QString(target.draft.justification + reasonSuffix).trimmed();
    }
    return set;
}

SetDraft setOfReads(const RequestTargets &targets, const std::vector<QStringList> &keys)
{
    SetDraft set = setOf(client::SetType::Read, targets);
    for (std::size_t at = 0; at < keys.size(); ++at)
        set.members[at].keys = keys[at];
    return set;
}

std::vector<MemberCheck> checkWithoutReason(Session &session, SetDraft set)
{
    // The reason must stay on this machine until we know that it contains no value.
    for (client::SetMemberDraft &member : set.members)
        member.draft.justification.clear();
    return checksOf(session, std::move(set));
}

void previewReads(Session &session, RequestTargets &targets, const std::vector<QStringList> &keys,
                  const QDeadlineTimer &end)
{
    (void)previewSet(
        session, targets, [&] { return setOfReads(targets, keys); }, end);
}

void previewChanges(Session &session, RequestTargets &targets, const QDeadlineTimer &end)
{
    previewChanges(session, targets, end, [&] { return setOfPlaceholders(targets); });
}

void previewChanges(Session &session, RequestTargets &targets, const QDeadlineTimer &end,
                    const std::function<SetDraft()> &makeSet)
{
    const auto checks = previewSet(session, targets, makeSet, end);
    for (std::size_t at = 0; at < targets.size(); ++at) {
        checkHasLock(targets[at].preview.value(), targets[at].draft);
        if (const auto &refusal = checks[at].refusal; refusal && !isAboutReason(*refusal))
            stopAtRefusedMember(session, targets[at], *refusal);
    }
}

void checkChanges(Session &session, const Invocation &given, RequestTargets &targets,
                  const QString &reasonSuffix)
{
    for (;;) {
        const auto checks = checksOf(session, setOfPlaceholders(targets, reasonSuffix));
        for (std::size_t at = 0; at < targets.size(); ++at) {
            takePreview(targets[at], checks[at]);
            checkHasLock(targets[at].preview.value(), targets[at].draft);
        }
        const auto refused = std::ranges::find_if(
            checks, [](const MemberCheck &check) { return check.refusal.has_value(); });
        if (refused == checks.end())
            return;
        const client::ApiError &refusal = refused->refusal.value();
        if (!asksForOtherSetReason(session, given, refusal, targets))
            stopAtRefusedMember(
                session, targets[static_cast<std::size_t>(refused - checks.begin())], refusal);
    }
}

api::RequestPreview previewWithoutListing(Session &session, const client::RequestDraft &draft,
                                          const QStringList &keys)
{
    SetDraft set{.type = client::SetType::Patch};
    client::SetMemberDraft &member = set.members.emplace_back();
    member.draft = draft;
    for (const QString &key : keys)
        member.values.push_back({.keyName = key});
    return previewIn(checksOf(session, std::move(set)).front());
}

void checkValueOfMember(const RequestTarget &target, const core::SecretBytes &value)
{
    const QString &type = target.draft.targetProviderType;
    const QString key = api::valueKey.toString();
    QString fault = api::validateStoreValue(type, key, value, 1);
    if (fault.isEmpty())
        fault = api::validateStoreSize(type, {{.key = key, .bytes = value.view()}});
    if (!fault.isEmpty())
        stop(terminalSafe(u"%1: %2 No changes were requested."_s.arg(target.name, fault)),
             exit_codes::refused);
}

bool asksForOtherSetReason(Session &session, const Invocation &given,
                           const client::ApiError &refusal, RequestTargets &targets)
{
    client::RequestDraft draft;
    if (!asksForOtherReason(session, given, refusal, draft))
        return false;
    for (RequestTarget &target : targets)
        target.draft.justification = draft.justification;
    return true;
}

void stopAtRefusedMember(Session &session, const RequestTarget &target,
                         const client::ApiError &refusal)
{
    const int exitCode = session.reportCause(refusal);
    stop(terminalSafe(
             u"%1 can't be requested, so none of the secrets in the set were requested."_s.arg(
                 core::quoted(target.name))),
         exitCode);
}

} // namespace sb::cli
