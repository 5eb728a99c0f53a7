#include "console/requests/request_thread.h"

#include "console/forms/confirm_dialog.h"
#include "console/requests/explanation_text.h"
#include "console/requests/request_columns.h"
#include "console/requests/timeline_text.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"

#include <QBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

QString approvalsText(const api::AccessRequest &request)
{
    QStringList lines{tr("%1 of %2").arg(request.approveCount).arg(request.requiredApprovals)};
    for (const api::Approval &vote : request.approvals.value_or(std::vector<api::Approval>())) {
        if (!vote.counts)
            lines.append(tr("The vote of %1 does not count, because they may no longer vote.")
                             .arg(oneLine(approverText(vote))));
    }
    return lines.join(u'\n');
}

/// Says whom the request waits for.
std::vector<Fact> waitingFacts(const api::AccessRequest &request,
                               const std::optional<api::Explanation> &explanation)
{
    std::vector<Fact> facts;
    if (request.isPending()) {
        const api::Reminders reminders = request.reminders.value_or(api::Reminders());
        facts = {{tr("Approvals"), approvalsText(request)},
                 {tr("Groups"),
                  request.quorum ? api::groupLines(*request.quorum, true).join(u'\n') : QString()},
                 {tr("Can approve"),
                  explanation && !request.quorum ? approversText(*explanation) : QString()},
                 {tr("Reminder"), api::withLocalTimes(reminders.remindText)},
                 {tr("In an emergency"), explanation && reminders.emergencyText.isEmpty()
                                             ? emergencyApproversText(*explanation)
                                             : api::withLocalTimes(reminders.emergencyText)}};
    }
    if (request.isToReview())
        facts.push_back({tr("Review"), api::reviewText(request.emergency.value())});
    return facts;
}

} // namespace

RequestThread::RequestThread(Session &session, QWidget *parent)
    : QWidget(parent), m_session(session), m_entries(new StateTimeline(this)),
      m_next(new FactList(this)), m_remind(new QPushButton(tr("Remind approvers"), this)),
      m_call(new QPushButton(tr("This is urgent…"), this))
{
    m_entries->setObjectName(u"thread"_s);
    m_remind->setObjectName(u"remind"_s);
    m_remind->setToolTip(tr("Tells the approvers again. You can do that once an hour"));
    m_call->setObjectName(u"callEmergency"_s);
    m_call->setToolTip(tr("Tells those who can approve in an emergency"));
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
    column->addWidget(m_next);
    column->addLayout(buttons);
    connect(m_remind, &QPushButton::clicked, this, &RequestThread::remind);
    connect(m_call, &QPushButton::clicked, this, &RequestThread::confirmCall);
}

void RequestThread::show(const api::AccessRequest &request,
                         const std::vector<api::TimelineEvent> &events,
                         const std::optional<api::Explanation> &explanation)
{
    if (request.id != m_request.id) {
        m_commentCall.cancel();
        m_comments.clear();
    }
    m_request = request;
    m_events = events;
    renderEvents();
    m_next->show(request.requesterId.isNull() ? std::vector<Fact>()
                                              : waitingFacts(request, explanation));
    const api::Reminders reminders = request.reminders.value_or(api::Reminders());
    m_remind->setVisible(request.isPending() && reminders.mayRemind);
    m_call->setVisible(request.isPending() && reminders.mayCallEmergency);
    if (!request.summary && request.commentCount > std::ssize(m_comments))
        fetchComments();
}

void RequestThread::showSet(const std::vector<api::AccessRequest> &requests)
{
    m_commentCall.cancel();
    std::vector<TimelineEntry> entries;
    entries.reserve(requests.size());
    for (const api::AccessRequest &request : requests)
        entries.push_back({.icon = u"patch"_s,
                           .title = u"%1: %2"_s.arg(summaryOf(request).place, keysText(request)),
                           .at = request.createdAt});
    m_entries->show(entries);
    m_next->show({});
    m_remind->hide();
    m_call->hide();
}

void RequestThread::renderEvents()
{
    std::vector<TimelineEntry> entries;
    for (const api::TimelineEvent &event : m_events) {
        TimelineEntry entry = timelineEntry(event, m_request);
        if (m_request.summary) {
            entry.title = event.text;
            // The justification stands beside the change.
            entry.detail = event.type == "request.submit"_L1 ? QString() : event.quote;
        }
        for (const api::Comment &comment : m_comments) {
            if (comment.id == QUuid(event.data.value("comment_id"_L1).toString()))
                entry.detail = comment.text;
        }
        if (!entry.title.isEmpty())
            entries.push_back(entry);
    }
    m_entries->show(entries);
}

void RequestThread::fetchComments()
{
    if (m_commentCall.isRunning())
        return;
    using Comments = client::Page<api::Comment>;
    QObject *context = m_commentCall.start();
    m_session.requests().comments(
        m_request.id, context, m_commentCall.ending<Comments>([this](ApiResult<Comments> answer) {
            if (!answer)
                return Q_EMIT told(
                    {.text = tr("The comments did not arrive. %1").arg(problemText(answer.error())),
                     .tone = Tone::Bad});
            m_comments = std::move(answer->items);
            renderEvents();
        }));
}

void RequestThread::remind()
{
    if (m_remindCall.isRunning())
        return;
    QObject *context = m_remindCall.start();
    m_session.requests().remind(
        m_request.id, client::makeIdempotencyKey(), context,
        m_remindCall.ending<api::AccessRequest>(
            [this](const ApiResult<api::AccessRequest> &answer) {
                Q_EMIT told({.text = answer ? tr("The server sends the approvers a reminder.")
                                            : problemText(answer.error()),
                             .tone = answer ? Tone::Info : Tone::Bad});
                Q_EMIT changed();
            }));
}

void RequestThread::confirmCall()
{
    const auto action = [this, id = m_request.id, key = client::makeIdempotencyKey()](
                            QObject *context, const client::PeopleCallback<void> &done) {
        m_session.requests().callEmergency(
            id, key, context, [this, done](const ApiResult<api::AccessRequest> &answer) {
                if (!answer)
                    return done(client::apiFailure(answer));
                Q_EMIT told({.text = tr("The server tells those who can approve in an emergency."),
                             .tone = Tone::Info});
                done({});
            });
    };
    auto *dialog = new ConfirmDialog(
        {.title = tr("Call for an emergency approval?"),
         .what = tr("%1 They get a message now. You can call them once an hour.")
                     .arg(oneLine(api::withLocalTimes(
                         m_request.reminders.value_or(api::Reminders()).emergencyText))),
         .action = tr("&Send message"),
         .isDanger = false},
        action, window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    // It may have succeeded even if its reply was lost.
    connect(dialog, &QDialog::finished, this, &RequestThread::changed);
    dialog->open();
}

} // namespace sb::console

#include "moc_request_thread.cpp"
