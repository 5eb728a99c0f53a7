#include "console/requests/view/request_thread.h"

#include "console/forms/confirm_dialog.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/timeline_text.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"

#include <algorithm>

#include <QBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

/// Makes the actor's name bold, and the address grey.
Sentence withActor(const QString &text, const QString &actor)
{
    if (actor.isEmpty() || !text.startsWith(actor + u' '))
        return text;
    const QString rest = text.sliced(actor.size());
    const qsizetype address = rest.startsWith(" ("_L1) ? rest.indexOf(") "_L1) + 1 : 0;
    return Sentence()
        .add(actor, Emphasis::Bold)
        .add(rest.first(address), Emphasis::Muted)
        .add(rest.sliced(address));
}

TimelineEntry openStep(const QString &title, const QStringList &people)
{
    return {.kind = TimelineEntry::Kind::Open,
            .title = Sentence().add(title, Emphasis::Bold),
            .people = people};
}

QString neededText(int count, const QString &role)
{
    return role.isEmpty()
               ? tr("Needs %1").arg(counted(count, tr("approval"), tr("approvals")))
               : tr("Needs %1 from %2").arg(counted(count, tr("approval"), tr("approvals")), role);
}

TimelineEntry stepOfGroup(const api::GroupVotes &group, const QString &voter)
{
    TimelineEntry step = openStep(neededText(group.minApprovers, group.roleName), group.approvers);
    // A group only lists names, which aren't unique, so only mark the user if their name appears
    // once.
    if (group.includesCaller && step.people.count(voter) == 1)
        step.people[step.people.indexOf(voter)] = tr("%1 (you)").arg(voter);
    if (group.approvers.isEmpty())
        step.title.addItem(tr("No one can approve"), Emphasis::Alarm);
    else if (group.hasMoreApprovers)
        step.title.addItem(tr("Others can also approve"), Emphasis::Muted);
    return step;
}

TimelineEntry stepOfVotes(const api::AccessRequest &request, const QUuid &userId)
{
    constexpr qsizetype maxNamed = 8;
    const auto possible = request.possibleApprovers.value_or(api::PossibleApprovers());
    QStringList people;
    for (const api::EligibleApprover &each : possible.people) {
        if (each.userId == userId)
            people.prepend(tr("%1 (you)").arg(each.displayName));
        else
            people.append(each.displayName);
    }
    TimelineEntry step =
        openStep(neededText(request.requiredApprovals - request.approveCount, possible.roleName),
                 people.mid(0, maxNamed));
    if (request.approveCount > 0)
        step.title.addItem(tr("%1 received").arg(voteCountText(request)), Emphasis::Muted);
    if (request.possibleApprovers && people.isEmpty())
        step.title.addItem(tr("No one can approve"), Emphasis::Alarm);
    else if (people.size() > maxNamed)
        step.title.addItem(tr("Others can also approve"), Emphasis::Muted);
    return step;
}

QString workOfAgent(const api::AccessRequest &request)
{
    if (!request.isPatch())
        return tr("An agent will read the values.");
    if (request.deletesOrRestores())
        return request.deletesSecret ? tr("An agent will delete the secret.")
                                     : tr("An agent will restore the secret.");
    return request.removedKeys.isEmpty() && !request.undoesId
               ? tr("An agent will write the values.")
               : tr("An agent will change the secret.");
}

/// Returns the future steps: who the request is waiting for, and what happens next.
std::vector<TimelineEntry> comingSteps(const api::AccessRequest &request,
                                       const api::SignedInUser &user)
{
    std::vector<TimelineEntry> steps;
    if (request.isPending()) {
        for (const api::GroupVotes &group : request.quorum.value_or(api::Quorum()).groups) {
            if (group.isOpen)
                steps.push_back(stepOfGroup(group, request.mayDecide ? user.name() : QString()));
        }
        if (!request.quorum && request.approveCount < request.requiredApprovals)
            steps.push_back(stepOfVotes(request, user.id));
        if (request.waitsForSet.value_or(false))
            steps.push_back(openStep(tr("Waiting for the rest of the set"), {}));
        // Omit this step for approvers, who are shown the effect of their approval instead.
        if (!request.mayDecide)
            steps.push_back({.kind = TimelineEntry::Kind::Later, .title = workOfAgent(request)});
    } else if (request.status == api::RequestStatus::Approved) {
        steps.push_back(openStep(workOfAgent(request), {}));
    }
    if (request.isToReview())
        steps.push_back({.kind = TimelineEntry::Kind::Open,
                         .title = withBoldStart(api::reviewText(request.emergency.value()))});
    return steps;
}

} // namespace

RequestThread::RequestThread(Session &session, QWidget *parent)
    : QWidget(parent), m_session(session), m_entries(new Timeline(this)),
      m_reminder(new TextBlock(tr("Reminder"), this)),
      m_onCall(new TextBlock(tr("In an emergency"), this)),
      m_remind(new QPushButton(tr("Remind approvers"), this)),
      m_call(new QPushButton(tr("This is urgent…"), this))
{
    m_entries->setObjectName(u"thread"_s);
    m_remind->setObjectName(u"remind"_s);
    m_remind->setToolTip(tr("Notify the approvers again. You can do this once an hour"));
    m_call->setObjectName(u"callEmergency"_s);
    m_call->setToolTip(tr("Notify the emergency approvers"));
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(spacing::two);
    for (QPushButton *button : {m_remind, m_call}) {
        setTone(*button, u"link"_s);
        button->setAutoDefault(false);
        buttons->addWidget(button);
    }
    buttons->addStretch(1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_entries);
    for (TextBlock *line : {m_reminder, m_onCall}) {
        setTone(*line, u"muted"_s);
        column->addWidget(line);
    }
    column->addLayout(buttons);
    connect(m_remind, &QPushButton::clicked, this, &RequestThread::remind);
    connect(m_call, &QPushButton::clicked, this, &RequestThread::confirmCall);
}

void RequestThread::setRequest(const api::AccessRequest &request,
                               const std::vector<api::TimelineEvent> &events)
{
    m_request = request;
    m_events = events;
    m_coming = comingSteps(request, m_session.user());
    renderEvents();
    const api::Reminders reminders = request.reminders.value_or(api::Reminders());
    for (const auto &[line, text] : {std::pair(m_reminder, reminders.remindText),
                                     std::pair(m_onCall, reminders.emergencyText)}) {
        line->setSentence(api::withLocalTimes(text));
        line->setVisible(request.isPending() && !text.isEmpty());
    }
    m_remind->setVisible(request.isPending() && reminders.mayRemind);
    m_call->setVisible(request.isPending() && reminders.mayCallEmergency);
}

void RequestThread::renderEvents()
{
    std::vector<TimelineEntry> entries;
    const bool isOnlyCommentShown =
        m_request.colleagueComment && m_request.colleagueComment->requestId == m_request.id &&
        std::ranges::count(m_events, u"request.comment"_s, &api::TimelineEvent::type) == 1;
    for (const api::TimelineEvent &event : m_events) {
        // Skip the submission and a lone comment, which the page already shows above the keys. A
        // longer discussion is shown in full.
        if (event.type == "request.submit"_L1 ||
            (event.type == "request.comment"_L1 && isOnlyCommentShown))
            continue;
        TimelineEntry entry = timelineEntry(event, m_request);
        entry.title = withActor(event.text, event.actorDisplay);
        entry.detail = event.quote;
        if (!entry.title.text.isEmpty())
            entries.push_back(entry);
    }
    entries.append_range(m_coming);
    m_entries->setEntries(entries);
}

void RequestThread::remind()
{
    if (m_remindCall.isRunning())
        return;
    m_session.requests().remind(
        m_request.id, client::makeIdempotencyKey(), m_remindCall, [this](const auto &response) {
            Q_EMIT noticeRaised({.text = response ? tr("A reminder is being sent to the approvers.")
                                                  : problemText(response.error()),
                                 .tone = response ? Tone::Info : Tone::Bad});
            Q_EMIT changed();
        });
}

void RequestThread::confirmCall()
{
    const auto action = [this, id = m_request.id, key = client::makeIdempotencyKey()](
                            QObject *context, const client::ResponseCallback<void> &done) {
        m_session.requests().callEmergency(
            id, key, context, [this, done](const ApiResult<api::AccessRequest> &response) {
                if (!response)
                    return done(client::apiFailure(response));
                Q_EMIT noticeRaised({.text = tr("The emergency approvers are being notified."),
                                     .tone = Tone::Info});
                done({});
            });
    };
    auto *dialog = new ConfirmDialog(
        {.title = tr("Request emergency approval?"),
         .what = tr("%1 They will be notified now. You can do this once an hour.")
                     .arg(oneLine(api::withLocalTimes(
                         m_request.reminders.value_or(api::Reminders()).emergencyText))),
         .action = tr("&Send notification"),
         .isDanger = false},
        action, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // Refresh even after Cancel, because the call may have succeeded although its response was
    // lost.
    connect(dialog, &QDialog::finished, this, &RequestThread::changed);
    dialog->open();
}

} // namespace sb::console

#include "moc_request_thread.cpp"
