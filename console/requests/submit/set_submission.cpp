#include "console/requests/submit/set_submission.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/provider_types.h"
#include "shared/client/call_series.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;
using client::RequestDraft;

bool canFormSet(const std::vector<RequestDraft> &secrets, const RequestSender &sender)
{
    const auto placeOf = [](const RequestDraft &draft) {
        return std::tie(draft.targetProviderType, draft.clusterName, draft.project,
                        draft.environment);
    };
    return std::cmp_greater_equal(secrets.size(), api::minSetSize) &&
           std::cmp_less_equal(secrets.size(), api::maxSetSize) &&
           std::ranges::all_of(secrets, [&](const RequestDraft &draft) {
               const FoundLock found = sender.lockOf(draft);
               return placeOf(draft) == placeOf(secrets.front()) && found && !*found &&
                      !api::factsOf(draft.targetProviderType).createsDatabaseUsers;
           });
}

QCheckBox *makeTogetherBox(QWidget *parent)
{
    auto *box = new QCheckBox(tr("Decide together"), parent);
    box->setObjectName(u"together"_s);
    box->setAccessibleName(box->text());
    box->setToolTip(tr("Submit these requests as a set, which approvers review in one step. No "
                       "change is written until all are approved"));
    box->hide();
    return box;
}

void sendUndo(Session &session, const SetSubmission::Member &member, const client::KeyText &key,
              QObject *context, const client::ResponseCallback<AccessRequest> &done)
{
    session.requests().undo(member.undoneId,
                            {.justification = member.draft.justification,
                             .overwriteNewer = member.overwriteNewer,
                             .setId = member.draft.setId,
                             .setSize = member.draft.setSize},
                            key, context, withoutOrder(done));
}

void SetSubmission::start(std::vector<Member> members, Done done)
{
    m_members = std::move(members);
    m_done = std::move(done);
    const auto secrets =
        m_members | std::views::transform(&Member::draft) | std::ranges::to<std::vector>();
    const bool asksOthers = std::ranges::any_of(m_members, [](const Member &member) {
        return member.content.values &&
               std::ranges::any_of(*member.content.values, [](const client::PatchValue &value) {
                   return value.ask.has_value();
               });
    });
    if (asksOthers || !canFormSet(secrets, m_sender))
        return finish(tr("Nothing was submitted, because these secrets can't be decided together. "
                         "A set needs a single store and environment, and can't include locked "
                         "secrets, database users or values that someone else will enter."));
    checkFrom(0);
}

QString SetSubmission::causeAt(std::size_t at, const client::ApiError &error) const
{
    return u"%1: %2"_s.arg(oneLine(m_members.at(at).draft.targetSecretRef), problemText(error));
}

void SetSubmission::checkFrom(std::size_t at)
{
    // The server can only check new values in advance, so reads and undos skip this step.
    if (at == m_members.size() || !m_members[at].content.values)
        return submitNext();
    RequestDraft draft = m_members[at].draft;
    draft.setSize = std::ssize(m_members);
    QStringList keys;
    for (const client::PatchValue &value : *m_members[at].content.values)
        keys.append(value.keyName);
    m_session.requests().checkPatch(
        draft, keys, m_call, [this, at](const ApiResult<void> &response) {
            if (response)
                checkFrom(at + 1);
            else
                finish(tr("Nothing was submitted. %1").arg(causeAt(at, response.error())));
        });
}

void SetSubmission::submitNext()
{
    if (m_created.size() == m_members.size())
        return finish({});
    Member member = m_members[m_created.size()];
    if (m_created.empty())
        member.draft.setSize = std::ssize(m_members);
    else
        member.draft.setId = m_created.front().id;
    QObject *context = m_call.start();
    const client::KeyText key =
        m_created.empty() ? m_firstKey.text() : client::makeIdempotencyKey();
    const auto done =
        m_call.ending<AccessRequest>(std::bind_front(&SetSubmission::takeResponse, this));
    if (member.undoneId.isNull())
        m_sender.send(member.draft, member.content, key, context, done);
    else
        sendUndo(m_session, member, key, context, done);
}

void SetSubmission::takeResponse(const ApiResult<AccessRequest> &response)
{
    if (response) {
        m_firstKey = {};
        m_created.push_back(*response);
        return submitNext();
    }
    const QString cause = causeAt(m_created.size(), response.error());
    if (!m_created.empty())
        return withdrawFrom(0, cause);
    m_firstKey.follow(response.error());
    finish((client::mayHaveWorked(response.error())
                ? tr("The set is incomplete, so it can't be approved. You can submit it again. %1")
                : tr("Nothing was submitted. %1"))
               .arg(cause));
}

void SetSubmission::withdrawFrom(std::size_t at, const QString &cause)
{
    if (at == (m_created.front().isPatch() ? 1 : m_created.size()))
        return finish(
            tr("The set was withdrawn because one of its requests failed. %1").arg(cause));
    m_session.requests().cancel(
        m_created[at].id, client::makeIdempotencyKey(), m_call,
        [this, at, cause](const ApiResult<AccessRequest> &response) {
            if (response)
                return withdrawFrom(at + 1, cause);
            finish(tr("One request failed, and the set could not be withdrawn. Check it under "
                      "“Mine” before you submit again.\n%1\nWithdrawal: %2")
                       .arg(cause, problemText(response.error())));
        });
}

void SetSubmission::finish(const QString &problem)
{
    // Clearing the members also wipes their secret values.
    m_members.clear();
    std::vector<AccessRequest> created = std::exchange(m_created, {});
    if (!problem.isEmpty())
        created.clear();
    std::exchange(m_done, {})(created, problem);
}

} // namespace sb::console
