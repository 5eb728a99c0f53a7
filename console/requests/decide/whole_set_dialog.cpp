#include "console/requests/decide/whole_set_dialog.h"

#include "console/requests/view/request_view.h"
#include "console/requests/view/vote_parts.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/texts/key_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

QString setRejectionEffect(const api::RequestSet &set)
{
    if (set.counts.pending > 0)
        return tr("A single rejection closes the whole set. None of its %1 secrets will be "
                  "written.")
            .arg(set.size);
    return tr("This set is already approved. This stops every write that no agent has started yet. "
              "Secrets that were already written will not be restored.");
}

QString setEmergencyEffect(const api::RequestSet &set)
{
    return tr("This approves the whole set immediately, without waiting for the remaining votes "
              "on %1. The secrets are written one by one. An approver must review each request "
              "afterwards.")
        .arg(counted(set.needsApproval, tr("request"), tr("requests")));
}

} // namespace

WholeSetDialog::WholeSetDialog(Session &session, SetMembers members, Purpose purpose,
                               NameOf projectName, QWidget *parent)
    : DecisionDialog(purpose == Purpose::Emergency ? tr("Give this set emergency approval?")
                     : members.front().isPending() ? tr("Reject this set?")
                                                   : tr("Stop this set?"),
                     purpose == Purpose::Emergency ? tr("&Approve without votes")
                     : members.front().isPending() ? tr("&Reject set")
                                                   : tr("&Stop set"),
                     parent),
      m_session(session), m_members(std::move(members)), m_purpose(purpose),
      m_projectName(std::move(projectName)),
      m_headline(new Headline(tr("Requests"), TextRole::Strong, this)),
      m_text(new QPlainTextEdit(this)), m_effect(new Banner(this))
{
    setObjectName(u"wholeSetDialog"_s);
    column().insertWidget(1, m_headline);
    makeList();
    m_text->setObjectName(u"reason"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 2 + spacing::two);
    addField(u"/reason"_s, tr("Your reaso&n"), m_text);
    addBesideLabel(*m_text,
                   {hintAbove(*m_text, tr("Visible to the requester. Don't include secrets."))});
    m_effect->setObjectName(u"effect"_s);
    addBelowForm(*m_effect);
    if (!isEmergency())
        setTone(sendButton(), u"danger"_s);
    m_text->setFocus();
    m_fetchPause.setSingleShot(true);
    m_fetchPause.callOnTimeout(this, &WholeSetDialog::fetch);
    connect(&m_session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        if (std::ranges::any_of(m_members, std::bind_front(mayChangeRequest, std::cref(events))))
            fetch();
    });
    showSet();
    fetch();
}

const AccessRequest *WholeSetDialog::usableMember() const
{
    const auto found = std::ranges::find_if(m_members, [this](const AccessRequest &member) {
        return isEmergency() ? needsApproval(member) && member.mayUseEmergency.value_or(false)
                             : member.mayDecide || member.mayReject.value_or(false);
    });
    return found == m_members.end() ? nullptr : &*found;
}

void WholeSetDialog::makeList()
{
    // Give the list its own scroll area, so that the required reason field stays in view.
    m_list = new RequestList(m_members, false, this);
    delete std::exchange(m_listArea, new LimitedArea(tr("Requests in this set"), m_list, this));
    column().insertWidget(2, m_listArea, 1);
    for (std::size_t at = 0; at < m_members.size(); ++at)
        m_list->line(at).tick().hide();
}

void WholeSetDialog::showSet()
{
    const AccessRequest &first = m_members.front();
    const api::RequestSet set = first.set.value_or(api::RequestSet());
    showHeadlineOfBatch(*m_headline, {.requests = m_members}, m_projectName);
    // Include the email address, because some users can choose their own display name.
    m_headline->showLine({}, oneLine(requesterText(first)));
    Sentence effect;
    effect.add(first.isProduction() ? tr("Production.") + u' ' : QString(), Emphasis::Bold)
        .add(isEmergency() ? setEmergencyEffect(set) : setRejectionEffect(set));
    if (const QString hidden = lineOfHiddenMembers(m_members).text.text; !hidden.isEmpty())
        effect.add(u' ' + tr("The set has %1").arg(hidden));
    m_effect->showMessage(first.isProduction() ? Tone::Production : Tone::Warning, effect);
    sendButton().setAccessibleDescription(m_effect->text());
    if (std::ranges::any_of(m_members, awaitsKeys))
        m_fetchPause.start(keysPause);
}

void WholeSetDialog::fetch()
{
    const QUuid id = m_members.front().setId.value_or(QUuid());
    fetchSetMembers(m_session, id, m_fetchCall,
                    [this](const client::ApiResult<SetMembers> &response) {
                        if (response && !response->empty())
                            return follow(*response);
                        if (response || !m_awaitsMembers)
                            return;
                        showProblem(tr("You can approve once the set has loaded. %1")
                                        .arg(problemText(response.error())));
                        if (response.error().isTransient())
                            m_fetchPause.start(keysPause);
                    });
}

void WholeSetDialog::follow(const SetMembers &members)
{
    if (std::exchange(m_awaitsMembers, false))
        clearProblem();
    const QString effect = m_effect->text();
    const SetMembers before = std::exchange(m_members, members);
    const bool hasSameOrder =
        std::ranges::equal(before, members, {}, &AccessRequest::id, &AccessRequest::id);
    if (!hasSameOrder)
        makeList();
    const bool hasChanged = m_list->setRequests(members) || !hasSameOrder;
    showSet();
    if (!usableMember()) {
        m_effect->hide();
        showProblem(tr("You can no longer decide this set. %1")
                        .arg(progressOfSet(members.front().set.value_or(api::RequestSet()))));
    } else if (hasChanged || m_effect->text() != effect) {
        makeRoom();
        // Scroll to the first line, because members that need attention are at the top.
        bringIntoView(hasChanged ? static_cast<QWidget &>(m_list->line(0)) : *m_effect);
    }
    offerButton();
}

bool WholeSetDialog::isReady() const
{
    return !m_awaitsMembers && usableMember();
}

void WholeSetDialog::send()
{
    const QString reason = m_text->toPlainText().trimmed();
    if (reason.isEmpty())
        return showFault(u"/reason"_s, isEmergency() ? tr("Explain why this cannot wait.")
                                                     : tr("Enter a reason."));
    const QUuid id = usableMember()->id;
    QObject *context = call().start();
    const auto done =
        call().ending<AccessRequest>(std::bind_front(&WholeSetDialog::takeResponse, this));
    if (!isEmergency())
        return m_session.requests().reject(id, reason, key().text(), context, done);
    client::EmergencyVote vote{.reason = reason, .seenComments = commentIdsOf(m_members)};
    for (const AccessRequest &member : m_members) {
        if (needsApproval(member))
            vote.setMembers.push_back({.id = member.id,
                                       .seenWarnings = member.warnings,
                                       .seenComments = client::colleagueCommentIds(member)});
    }
    m_session.requests().approveInEmergency(id, vote, key().text(), context, done);
}

void WholeSetDialog::takeResponse(const client::ApiResult<AccessRequest> &response)
{
    if (response) {
        Q_EMIT decided(*response);
        return accept();
    }
    const client::ApiError &error = response.error();
    if (client::isUnseenComment(error) || client::isUnseenWarning(error))
        showProblem(staleApprovalText(error));
    else
        fail(error);
    fetch();
}

} // namespace sb::console

#include "moc_whole_set_dialog.cpp"
