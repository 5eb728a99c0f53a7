#include "console/requests/decide/decide_batch_dialog.h"

#include "console/requests/text/batch_text.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/timeline_text.h"
#include "console/requests/view/request_view.h"
#include "console/requests/view/set_members.h"
#include "console/requests/view/vote_parts.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/alike_requests.h"
#include "shared/client/call_series.h"
#include "shared/core/uuid_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <functional>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;

namespace {

bool hasVoteOf(const AccessRequest &request, const QUuid &user, api::Decision decision)
{
    return request.approvals && std::any_of(request.approvals->begin(), request.approvals->end(),
                                            [&](const api::Approval &vote) {
                                                return vote.approverId == user &&
                                                       vote.decision == decision;
                                            });
}

QString failedVoteText(const client::ApiError &error)
{
    if (client::mayHaveWorked(error))
        return tr("Your vote may not have been recorded. You can submit it again. %1")
            .arg(problemText(error));
    return isStaleApproval(error) ? staleApprovalText(error) : problemText(error);
}

bool hasNewConcern(const AccessRequest &before, const AccessRequest &now)
{
    return hasNewWarning(before, now) || hasNewComment(before, now) ||
           hasNewValueProblem(before, now);
}

/// Copies the colleagues' comments from `update` to `shown`. Returns true if any is new.
bool takeComments(AccessRequest &shown, const AccessRequest &update)
{
    const bool isNew = hasNewComment(shown, update);
    shown.colleagueComments = update.colleagueComments;
    return isNew;
}

/// Copies the warnings from `update` to `shown`. Returns true if any is new.
bool takeWarnings(AccessRequest &shown, const AccessRequest &update)
{
    const bool isNew = hasNewWarning(shown, update);
    shown.warnings = update.warnings;
    shown.warningTexts = update.warningTexts;
    shown.warningLevels = update.warningLevels;
    return isNew;
}

QString titleOfBatch(const AccessRequest &first, api::Decision decision)
{
    if (decision == api::Decision::Reject)
        return tr("Reject these requests?");
    return first.setId ? tr("Approve this set?") : tr("Approve these requests?");
}

/// Explains why the user can't vote on this member of a set.
QString whyNoVoteText(const AccessRequest &member)
{
    if (!member.isPending())
        return tr("Status: %1.").arg(statusOf(member).text);
    return needsApproval(member) ? tr("Needs another approver.") : tr("Already approved.");
}

} // namespace

DecideBatchDialog::DecideBatchDialog(Session &session, const std::vector<AccessRequest> &requests,
                                     api::Decision decision, const NameOf &projectName,
                                     QWidget *parent)
    : DecisionDialog(titleOfBatch(requests.front(), decision), {}, parent), m_session(session),
      m_decision(decision), m_projectName(projectName), m_set(requests.front().set),
      m_headline(new Headline(tr("Requests"), TextRole::Strong, this)),
      m_list(new RequestList(requests, isApproval() && !m_set, this)),
      m_text(new QPlainTextEdit(this)), m_effect(new Banner(this))
{
    setObjectName(u"decideSeveralDialog"_s);
    for (const AccessRequest &request : requests)
        addRequest(request);
    column().insertWidget(1, m_headline);
    m_unlistedComments->setObjectName(u"unlistedComments"_s);
    column().insertWidget(2, m_unlistedComments);
    column().insertWidget(3, m_list);
    connect(&m_list->sharedWarnings(), &WarningNotes::actionTriggered, this, [this] {
        for (Row *row : unselectedForSharedWarnings())
            row->line->tick().setChecked(true);
        followSelection();
    });
    m_text->setObjectName(isApproval() ? u"comment"_s : u"reason"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 2 + spacing::two);
    addField(u"/reason"_s, isApproval() ? tr("&Comment") : tr("Reaso&n"), m_text);
    addBesideLabel(
        *m_text,
        {hintAbove(*m_text, isApproval() ? tr("Optional. Saved with each vote.")
                                         : tr("Shown to the requester on each request."))});
    column().addStretch(1);
    m_effect->setObjectName(u"effect"_s);
    addBelowForm(*m_effect);
    if (isApproval()) {
        focusButtonWhenEnabled();
    } else {
        setTone(sendButton(), u"danger"_s);
        m_text->setFocus();
    }
    followChanges();
    showCommon();
    showEffect();
    fetchNext();
    markOwnVotes();
}

void DecideBatchDialog::markOwnVotes()
{
    QHash<QUuid, RequestLine *> closed;
    for (const Row &row : m_rows) {
        if (row.state == State::Closed && needsApproval(row.request) &&
            row.request.approveCount > 0)
            closed.insert(row.request.id, row.line);
    }
    if (!m_set || closed.isEmpty())
        return;
    client::RequestFilter filter{.decidedByMe = true};
    filter.setId = core::toText(m_set->id);
    m_session.requests().list(
        filter, {.limit = api::maxSetSize}, m_ownVotesCall, [this, closed](const auto &response) {
            // Ignore an error, because the lines are still true without this detail.
            if (!response)
                return;
            for (const AccessRequest &member : response->items) {
                if (RequestLine *line = closed.value(member.id); line && member.isPending())
                    line->showResult(tr("You approved this. It needs another approver."), {});
            }
            offerButton();
        });
}

void DecideBatchDialog::addRequest(const AccessRequest &request)
{
    Row &row = m_rows.emplace_back(
        Row{.request = request, .line = &m_list->line(m_rows.size()), .isDue = !m_set});
    row.line->tick().setChecked(!(m_set && isApproval() && api::startsUnselected(request)));
    connect(&row.line->tick(), &QCheckBox::clicked, this, &DecideBatchDialog::followSelection);
    if (!m_set)
        return;
    if (request.isPending() && request.mayDecide) {
        ++m_decidable;
        return;
    }
    row.state = State::Closed;
    row.line->tick().setChecked(false);
    row.line->tick().setEnabled(false);
    row.line->showResult(whyNoVoteText(request), {});
}

void DecideBatchDialog::followChanges()
{
    const auto reload = [this](const std::function<bool(const Row &)> &hasChanged) {
        for (Row &row : m_rows) {
            bool &isDue = m_set ? m_isSetDue : row.isDue;
            isDue = isDue || hasChanged(row);
        }
        fetchNext();
    };
    connect(&m_session, &Session::happened, this, [reload](const client::ChangeNotice &notice) {
        reload([&notice](const Row &row) {
            return core::toText(row.request.id) == notice.requestId() ||
                   (row.request.setId && row.request.setId == setIdOf(notice));
        });
    });
    // Without live updates, only a poll reveals new comments and warnings.
    connect(&m_session, &Session::refreshDue, this, [reload](const ReceivedEvents &events) {
        reload([&events](const Row &) { return events.empty(); });
    });
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(
        this, [reload] { reload([](const Row &row) { return awaitsKeys(row.request); }); });
}

std::vector<AccessRequest> DecideBatchDialog::requestsIf(bool (*isWanted)(const Row &)) const
{
    std::vector<AccessRequest> requests;
    for (const Row &row : m_rows) {
        if (isWanted(row))
            requests.push_back(row.request);
    }
    return requests;
}

std::vector<DecideBatchDialog::Row *> DecideBatchDialog::unselectedForSharedWarnings()
{
    std::vector<Row *> held;
    for (std::size_t at = 0; at < m_rows.size(); ++at) {
        const Row &row = m_rows[at];
        if (row.state == State::Open && !row.isTicked() && api::startsUnselected(row.request) &&
            !row.request.colleagueComment && !row.request.hasValueProblem() &&
            !m_list->hasOwnWarning(at) && !call().isRunning())
            held.push_back(&m_rows[at]);
    }
    return held;
}

void DecideBatchDialog::showCommon()
{
    const RequestBatch batch{.requests = requestsIf([](const Row &) { return true; })};
    const AccessRequest &first = batch.requests.front();
    m_list->setRequests(batch.requests);
    showHeadlineOfBatch(*m_headline, batch, m_projectName);
    // Include the email address, because some users can choose their own display name.
    m_headline->showLine({}, oneLine(requesterText(first)));
}

void DecideBatchDialog::showEffect()
{
    const auto ticked = requestsIf([](const Row &row) { return row.isTicked(); });
    const QString count = counted(static_cast<int>(ticked.size()), tr("request"), tr("requests"));
    sendButton().setText((isApproval() ? tr("&Approve %1") : tr("&Reject %1")).arg(count));
    const bool hasWarnings = std::ranges::any_of(ticked, api::needsAttention);
    const bool isProduction = m_rows.front().request.isProduction();
    const auto listed =
        std::ranges::count_if(m_rows, [](const Row &row) { return row.state <= State::Open; });
    Sentence effect;
    effect.add(isProduction ? tr("Production.") + u' ' : QString(), Emphasis::Bold)
        .add(ticked.empty() ? QString() : QString(api::totalText(ticked) + u'\n'))
        .add(m_set && isApproval()
                 ? effectOfSetVotes(*m_set, ticked, static_cast<int>(listed), m_decidable)
                 : effectOfVotes(ticked, m_decision));
    m_effect->showMessage(isProduction  ? Tone::Production
                          : hasWarnings ? Tone::Warning
                                        : Tone::Info,
                          effect);
    m_effect->setVisible(!ticked.empty() || (m_set && isApproval()));
    sendButton().setAccessibleDescription(m_effect->text());
    const std::size_t held = unselectedForSharedWarnings().size();
    m_list->setAction(held > 0 ? tr("Select %1 anyway").arg(held) : QString());
}

void DecideBatchDialog::followSelection()
{
    showEffect();
    offerButtonAfterOwnChange();
}

bool DecideBatchDialog::isReady() const
{
    return std::ranges::any_of(m_rows, &Row::isTicked) &&
           !std::ranges::contains(m_rows, State::Loading, &Row::state);
}

void DecideBatchDialog::fetchNext()
{
    // Don't fetch while votes are being sent, so that what the user confirmed can't change.
    if (m_fetchCall.isRunning() || call().isRunning())
        return;
    const auto row = std::ranges::find_if(
        m_rows, [](const Row &each) { return each.isDue && each.state <= State::Open; });
    if (row != m_rows.end())
        fetchRow(*row);
    else if (m_set && m_isSetDue)
        fetchSet(m_set->id);
}

void DecideBatchDialog::fetchRow(Row &row)
{
    row.isDue = false;
    m_session.requests().get(row.request.id, m_fetchCall, [this, &row](const auto &response) {
        const bool isFirstFetch = row.state == State::Loading;
        Row *changed = response && hasNewConcern(row.request, *response) ? &row : nullptr;
        if (call().isRunning())
            row.isDue = true;
        else if (response)
            follow(row, *response);
        else
            skipIfLoading(row, response.error());
        // After the initial load, scroll to the first ticked row with a warning, because the user
        // reads the list from the top.
        if (changed && isFirstFetch)
            changed = std::find_if(m_rows.data(), &row, std::mem_fn(&Row::isTickedAndWarned));
        showUpdate(changed);
    });
}

void DecideBatchDialog::fetchSet(const QUuid &id)
{
    m_isSetDue = false;
    fetchSetMembers(m_session, id, m_fetchCall, [this](const ApiResult<SetMembers> &response) {
        if (call().isRunning()) {
            m_isSetDue = true;
            return;
        }
        if (response)
            return showUpdate(followSet(*response));
        for (Row &row : m_rows)
            skipIfLoading(row, response.error());
        showUpdate(nullptr);
    });
}

DecideBatchDialog::Row *DecideBatchDialog::followSet(const std::vector<AccessRequest> &members)
{
    if (!members.empty())
        m_set = members.front().set;
    m_decidable = static_cast<int>(decidableIn(members).size());
    showUnlisted(members);
    Row *changed = nullptr;
    for (Row &row : m_rows) {
        const auto member = std::ranges::find(members, row.request.id, &AccessRequest::id);
        if (row.state > State::Open) {
            // The set's final approval also lets the requests in these closed rows run, so a
            // comment or warning on one of them matters too.
            if (member == members.end())
                continue;
            const bool isWarned = takeWarnings(row.request, *member);
            if ((takeComments(row.request, *member) || isWarned) && !changed)
                changed = &row;
            continue;
        }
        // Fetch the request separately. The set doesn't show whether it was corrected, or whether a
        // vote with a lost response was counted.
        if (member == members.end() || (row.isConfirmed && !member->mayDecide)) {
            row.isDue = true;
            continue;
        }
        if (!changed && hasNewConcern(row.request, *member))
            changed = &row;
        follow(row, *member);
    }
    return changed;
}

void DecideBatchDialog::showUnlisted(std::vector<AccessRequest> members)
{
    std::erase_if(members, [this](const AccessRequest &member) {
        return std::ranges::any_of(m_rows,
                                   [&](const Row &row) { return row.request.id == member.id; });
    });
    const QStringList before = commentIdsOf(std::exchange(m_unlisted, members));
    if (commentIdsOf(members) == before)
        return;
    m_unlistedComments->showMessage(Tone::Warning, commentsOnMembers(members));
    m_unlistedComments->setVisible(!m_unlistedComments->text().isEmpty());
    bringIntoView(*m_unlistedComments);
}

QStringList DecideBatchDialog::seenCommentsFor(const Row &row) const
{
    if (!m_set || !row.request.isPatch())
        return client::colleagueCommentIds(row.request);
    return commentIdsOf(requestsIf([](const Row &) { return true; })) + commentIdsOf(m_unlisted);
}

void DecideBatchDialog::skipIfLoading(Row &row, const client::ApiError &error)
{
    if (row.state == State::Loading)
        endRow(row, State::Closed,
               tr("Skipped because it could not be loaded. %1").arg(problemText(error)));
}

void DecideBatchDialog::showUpdate(const Row *changed)
{
    const QString effect = m_effect->text();
    // Update the headline too, because the project's name may have arrived in the meantime.
    showCommon();
    showEffect();
    offerButton();
    if (changed || m_effect->text() != effect) {
        makeRoom();
        bringIntoView(changed ? static_cast<QWidget &>(*changed->line) : *m_effect);
    }
    fetchNext();
}

void DecideBatchDialog::deselectIfUnusual(Row &row, const AccessRequest &update)
{
    const bool isCommented = hasNewComment(row.request, update);
    // An agent may only now have reported a misspelled key, and the row may be scrolled out of
    // view.
    const bool isNoLongerRoutine = summaryOf(row.request).isRoutine && !summaryOf(update).isRoutine;
    // Skip this check on a batch row's first fetch. Until then, its data comes from a list, which
    // doesn't include warnings to compare with.
    const bool hasUnseenWarning =
        (m_set || row.state != State::Loading) &&
        std::ranges::any_of(update.warnings, [&](const QString &code) {
            return !model::isQueueWarning(code) && !row.request.warnings.contains(code);
        });
    const bool isWarned = isApproval() && (isNoLongerRoutine || hasUnseenWarning ||
                                           hasNewValueProblem(row.request, update));
    if (!row.isTicked() || !(isCommented || isWarned))
        return;
    row.line->tick().setChecked(false);
    row.line->showResult(isCommented ? tr("Deselected because of a new comment.")
                                     : tr("Deselected because of a new warning."),
                         u"warning"_s);
}

void DecideBatchDialog::follow(Row &row, const AccessRequest &request)
{
    const QString why = api::whyNotTogether(row.request, request);
    if (why.isEmpty()) {
        deselectIfUnusual(row, request);
        row.request = request;
        row.state = State::Open;
        if (awaitsKeys(request))
            m_keysPause.start(keysPause);
        return;
    }
    // The vote was recorded, even though its response was lost.
    if (row.isConfirmed && hasVoteOf(request, m_session.user().id, m_decision)) {
        row.request = request;
        endRow(row, State::Voted, decisionNotice(request));
    } else {
        const QString rule = stricterRuleText(request);
        const QString cause = !request.isPending() ? oneLine(outcomeText(request))
                              : rule.isEmpty()     ? why
                                                   : rule;
        row.request.status = request.status;
        takeWarnings(row.request, request);
        endRow(row, State::Closed, tr("Skipped. %1").arg(cause));
    }
    if (m_hasSent)
        showResults();
}

void DecideBatchDialog::endRow(Row &row, State state, const QString &text)
{
    row.state = state;
    row.line->end(state == State::Voted, isInSetOfChanges(row.request) && row.request.isPending());
    // Don't use green for a set's member, because one vote doesn't complete the set.
    const QString voted = m_set ? QString() : u"good"_s;
    row.line->showResult(text, state == State::Voted && !hasFailed(row.request) ? voted : u"bad"_s);
}

void DecideBatchDialog::send()
{
    if (!isApproval() && m_text->toPlainText().trimmed().isEmpty())
        return showFault(u"/reason"_s, tr("Enter a reason."));
    m_hasSent = true;
    m_text->setReadOnly(true);
    for (Row &row : m_rows) {
        row.isConfirmed = row.isTicked();
        row.line->tick().setEnabled(false);
        // The vote's response replaces this text.
        if (row.isConfirmed)
            row.line->showResult(tr("Not sent yet."), {});
    }
    voteFrom(0);
}

void DecideBatchDialog::voteFrom(std::size_t at)
{
    while (at < m_rows.size() && !m_rows[at].isConfirmed)
        ++at;
    if (at == m_rows.size()) {
        m_text->setReadOnly(false);
        for (const Row &row : m_rows)
            row.line->tick().setEnabled(row.state == State::Open);
        showResults();
        pause();
        return fetchNext();
    }
    const Row &row = m_rows[at];
    const QString text = m_text->toPlainText().trimmed();
    QObject *context = call().start();
    auto done = call().ending<AccessRequest>(
        [this, at](const ApiResult<AccessRequest> &response) { takeResponse(at, response); });
    if (isApproval())
        m_session.requests().approve(row.request.id,
                                     {.comment = text,
                                      .seenApprovals = row.request.approveCount,
                                      .seenWarnings = row.request.warnings,
                                      .seenComments = seenCommentsFor(row)},
                                     row.key.text(), context, std::move(done));
    else
        m_session.requests().reject(row.request.id, text, row.key.text(), context, std::move(done));
}

void DecideBatchDialog::takeResponse(std::size_t at, const ApiResult<AccessRequest> &response)
{
    Row &row = m_rows[at];
    // In a set of changes, any comment, warning or vote that the user hasn't seen stops all
    // remaining votes.
    const bool isOutdated =
        !response && isInSetOfChanges(row.request) && isStaleApproval(response.error());
    if (response) {
        // Keep the comments that were displayed instead of taking those from the response, because
        // later votes must only list comments that the user has seen.
        const AccessRequest shown = std::exchange(row.request, *response);
        takeComments(row.request, shown);
        if (response->set) {
            m_set = response->set;
            --m_decidable;
        }
        endRow(row, State::Voted, decisionNotice(*response));
    } else {
        row.key.follow(response.error());
        row.isDue = !isOutdated;
        row.line->showResult(failedVoteText(response.error()),
                             isOutdated ? u"warning"_s : u"bad"_s);
    }
    m_isSetDue = m_isSetDue || isOutdated;
    const bool isOver = isOutdated || (!response && client::endsSeries(response.error()));
    voteFrom(isOver ? m_rows.size() : at + 1);
    if (isOutdated && decided().empty()) {
        problemNote().showMessage(Tone::Warning, staleApprovalText(response.error()));
        makeRoom();
    }
}

void DecideBatchDialog::showResults()
{
    QStringList missed;
    for (const Row &row : m_rows) {
        if (row.isConfirmed && row.state != State::Voted)
            missed.append(row.request.shownName());
    }
    if (missed.isEmpty())
        return accept();
    showEffect();
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
    buttons()
        .button(QDialogButtonBox::Cancel)
        ->setToolTip(tr("Close and keep the votes already cast (Esc)"));
    const QString count =
        counted(static_cast<int>(decided().size()), tr("request"), tr("requests"));
    showProblem((isApproval() ? tr("You approved %1. Check the list for the status of %2.")
                              : tr("You rejected %1. Check the list for the status of %2."))
                    .arg(count, someSecretsText(missed)));
}

std::vector<AccessRequest> DecideBatchDialog::decided() const
{
    auto voted = requestsIf([](const Row &row) { return row.state == State::Voted; });
    // Use the set's latest state, because each response only has the state at the time of its own
    // vote.
    for (AccessRequest &request : voted)
        request.set = m_set;
    return voted;
}

void DecideBatchDialog::reject()
{
    if (!asksToWait())
        DecisionDialog::reject();
}

} // namespace sb::console

#include "moc_decide_batch_dialog.cpp"
