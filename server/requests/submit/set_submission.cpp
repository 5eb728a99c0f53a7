#include "server/requests/submit/set_submission.h"

#include "server/agents/store_link_repository.h"
#include "server/inventory/automatic_discovery.h"
#include "server/requests/sets/set_rules.h"
#include "server/requests/submit/request_preview.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/submit/submission_checks.h"
#include "shared/checks/pem_blocks.h"
#include "shared/core/clock.h"

#include <algorithm>
#include <numeric>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

/// A member on its way to being stored.
struct SetSubmission::Staged
{
    Submission submission = {};
    domain::Location sent = {};
    QUuid id = QUuid::createUuid();
    std::vector<domain::SecretWrap> wraps = {};
    SecretPlace found = {};
    bool hasMismatchedKey = false;
};

namespace {

/// Makes an error about one member point into the body of the whole set.
core::Failure failureOfMember(std::size_t index, core::Error error)
{
    if (error.details.empty())
        error.details.push_back({.detail = error.message});
    for (core::ErrorDetail &detail : error.details)
        detail.pointer.prepend(u"/requests/%1"_s.arg(index));
    return failure(std::move(error));
}

/// Returns the members' indexes in the order of their secrets. Rows that belong to a secret must be
/// added in this order, or two sets that list the same secrets differently could deadlock.
template <typename Member> std::vector<std::size_t> lockOrderOf(const std::vector<Member> &members)
{
    std::vector<std::size_t> indexes(members.size());
    std::ranges::iota(indexes, std::size_t{0});
    std::ranges::sort(indexes, {}, [&](std::size_t index) {
        const domain::Location &location = members[index].found.place.location;
        return std::pair(location.effectiveRef, location.kvMount.value_or(QString()));
    });
    return indexes;
}

api::PlacedDraft draftOfMember(const Submission &member)
{
    return {{.type = member.type,
             .targetProviderType = member.targetProviderType,
             .targetProviderConfig = member.targetProviderConfig,
             .targetSecretRef = member.targetSecretRef,
             .clusterName = member.clusterName,
             .unnamedStore = member.unnamedStore,
             .targetKeys = keyNamesOf(member),
             .removedKeys = removedKeysOf(member)},
            member.projectId,
            member.environment};
}

} // namespace

Result<std::vector<AccessRequest>> SetSubmission::submit(const domain::CallContext &call,
                                                         std::vector<Submission> members) const
{
    // Encrypt before the transaction starts, so that a slow KMS does not hold locks.
    auto staged = stage(call, std::move(members));
    if (!staged)
        return failure(staged);

    using Members = Audited<std::vector<AccessRequest>>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Members> {
        const auto requests = prepare(tx, call, *staged);
        if (!requests)
            return failure(requests);
        if (const auto clean = checkValues(*staged); !clean)
            return failure(clean);
        auto events = store(tx, call.actor, *staged, *requests);
        if (!events)
            return failure(events);
        QList<QUuid> ids;
        for (const AccessRequest &request : *requests)
            ids.append(request.id);
        auto stored = RequestQuery::afterSubmitOfSet(tx, call.actor, ids);
        for (std::size_t at = 0; at < stored.size(); ++at) {
            if (const auto approved = RepeatReveals::checkWasApproved(stored[at]); !approved)
                return failureOfMember(at, approved.error());
        }
        return Members(std::move(stored), std::move(*events));
    });
}

Result<void> SetSubmission::complete(const domain::CallContext &call, Submission &member) const
{
    if (member.correctsId)
        return failure(ErrorCode::InvalidValue, u"A new set cannot include a correction."_s,
                       u"/corrects_id"_s);
    if (!member.undoesId)
        return {};
    auto undo = m_undo.submissionFor(call, *member.undoesId, member);
    if (!undo)
        return failure(undo);
    member = std::move(*undo);
    return {};
}

Result<std::vector<SetSubmission::Staged>>
SetSubmission::stage(const domain::CallContext &call, std::vector<Submission> members) const
{
    std::vector<Staged> staged;
    staged.reserve(members.size());
    for (Submission &member : members) {
        const auto whole = complete(call, member);
        const auto sent = whole ? checkedLocation(member) : failure(whole);
        if (!sent)
            return failureOfMember(staged.size(), sent.error());
        staged.push_back({.submission = std::move(member), .sent = *sent});
    }
    crypto::WrapSealer sealer = m_submission.newSealer();
    for (Staged &member : staged) {
        auto wraps = m_submission.sealAll(sealer, call, member.id, member.submission);
        if (!wraps)
            return failure(wraps);
        member.wraps = std::move(*wraps);
    }
    compareKeyWithCertificate(staged);
    return staged;
}

void SetSubmission::compareKeyWithCertificate(std::vector<Staged> &members) const
{
    std::vector<Staged *> singles;
    std::vector<const core::SecretBytes *> values;
    for (Staged &member : members) {
        if (member.submission.values.size() != 1 || member.wraps.empty() ||
            member.wraps.front().checkResult.isEmpty())
            continue;
        singles.push_back(&member);
        values.push_back(&member.submission.values.front().value);
    }
    if (const auto key = checks::findMismatchedKey(values)) {
        singles[*key]->hasMismatchedKey = true;
        recordMismatchInSet(m_submission.checker(), singles[*key]->wraps.front(), *values[*key]);
    }
}

Result<std::vector<AccessRequest>> SetSubmission::prepare(Transaction &tx,
                                                          const domain::CallContext &call,
                                                          std::vector<Staged> &members) const
{
    // Make any store merge wait, as for a single request.
    storage::store_links::holdNames(tx);
    for (std::size_t at = 0; at < members.size(); ++at) {
        Staged &member = members[at];
        auto found = findOwnPlace(tx, call, member.id, member.submission, member.sent);
        if (!found)
            return failureOfMember(at, found.error());
        member.found = std::move(*found);
    }
    for (const std::size_t at : lockOrderOf(members))
        addStoreAndSecret(tx, members[at].found);

    std::vector<AccessRequest> requests;
    requests.reserve(members.size());
    for (Staged &member : members) {
        auto request = m_submission.prepare(tx, call, member.id, member.submission, member.found);
        if (!request)
            return failureOfMember(requests.size(), request.error());
        if (const auto fits = domain::checkMayJoin(*request, requests, core::SystemClock().now());
            !fits)
            return failureOfMember(requests.size(), fits.error());
        m_submission.plainChanges().addCopies(tx, member.submission, *request, member.wraps);
        request->setId = members.front().id;
        request->setSize = std::ssize(members);
        requests.push_back(std::move(*request));
    }
    return requests;
}

Result<void> SetSubmission::checkValues(const std::vector<Staged> &members) const
{
    Result<void> all;
    for (std::size_t at = 0; at < members.size(); ++at) {
        const auto clean = refuseProblemValues(m_submission.checker(), members[at].submission,
                                               members[at].hasMismatchedKey);
        if (clean)
            continue;
        const core::Failure problems = failureOfMember(at, clean.error());
        if (all)
            all = problems;
        else
            all.error().details.append_range(problems.error().details);
    }
    return all;
}

Result<std::vector<AuditEvent>>
SetSubmission::store(Transaction &tx, const domain::Caller &caller,
                     const std::vector<Staged> &members,
                     const std::vector<AccessRequest> &requests) const
{
    qint64 bytes = 0;
    for (std::size_t at = 0; at < members.size(); ++at)
        bytes += countedBytesOf(requests[at], members[at].wraps);
    if (const auto room = checkRoomFor(tx, caller.id, bytes); !room)
        return failure(room);

    std::vector<AuditEvent> events;
    for (std::size_t at = 0; at < members.size(); ++at) {
        const auto stored = m_submission.store(tx, requests[at], members[at].wraps,
                                               static_cast<int>(members.size() - at - 1));
        if (!stored)
            return failure(stored);
        events.append_range(*stored);
    }
    QSet<QUuid> withPlainKeys;
    for (const std::size_t at : lockOrderOf(members)) {
        const Staged &member = members[at];
        if ((member.found.wasSeen && isReadOfWholeValue(draftOfMember(member.submission))) ||
            !isWorthInspecting(caller, requests[at], member.found))
            continue;
        if (!requests[at].plainKeys.isEmpty())
            withPlainKeys.insert(requests[at].secretId.value());
        else if (auto asked = askForKeys(tx, caller, requests[at].secretId.value()))
            events.push_back(std::move(*asked));
    }
    events.append_range(askForRecentValues(tx, caller, withPlainKeys));
    // Reads are approved one by one, but approving any change releases its whole set, or nothing.
    const std::size_t toApprove = requests.front().isPatch() ? 1 : requests.size();
    for (const AccessRequest &request : std::span(requests).first(toApprove))
        events.append_range(m_submission.approveIfAutomatic(tx, request));
    return events;
}

Result<std::vector<MemberCheck>> SetSubmission::check(const domain::CallContext &call,
                                                      std::vector<Submission> members) const
{
    std::vector<MemberCheck> checks;
    checks.reserve(members.size());
    std::vector<AccessRequest> accepted;
    for (Submission &member : members) {
        MemberCheck &result = checks.emplace_back();
        if (!member.undoesId) {
            auto preview = previewMember(m_unitOfWork, call, draftOfMember(member));
            if (!preview)
                return failure(preview);
            result.preview = std::move(*preview);
        } else if (const auto preview = m_undo.preview(call, *member.undoesId)) {
            result.undoPreview = *preview;
        } else {
            result.refusal = preview.error();
            continue;
        }
        // An old login is no fault of the member. The submission asks for a fresh one.
        const auto valid = checkMember(call, member, accepted);
        if (!valid && valid.error().code != ErrorCode::FreshLoginRequired)
            result.refusal = valid.error();
        // Even a requester who can't list the secret must know that others will see a value.
        if (valid && !result.preview && !result.undoPreview)
            result.plainKeys = accepted.back().plainKeys;
    }
    return checks;
}

Result<void> SetSubmission::checkMember(const domain::CallContext &call, Submission &member,
                                        std::vector<AccessRequest> &accepted) const
{
    if (auto whole = complete(call, member); !whole)
        return whole;
    member.hasPlaceholders = true;
    auto request = m_submission.dryRun(call, member);
    if (!request)
        return failure(request);
    if (auto fits = domain::checkMayJoin(*request, accepted, core::SystemClock().now()); !fits)
        return fits;
    accepted.push_back(std::move(*request));
    return m_submission.checkValues(member);
}

} // namespace sb::services
