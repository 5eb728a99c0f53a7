#include "console/requests/request_detail.h"

#include "console/locks/known_locks.h"
#include "console/requests/batch_text.h"
#include "console/requests/decide/facts_to_decide.h"
#include "console/requests/explanation_text.h"
#include "console/requests/request_columns.h"
#include "console/requests/timeline_text.h"
#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "console/widgets/reading_area.h"
#include "shared/api/access_text.h"
#include "shared/api/later_text.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/order_request.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <iterator>

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

QPushButton *makeAction(const QString &text, const QString &what, const QString &iconName,
                        const QString &name, const QString &tone, QWidget *parent)
{
    auto *button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setToolTip(what);
    setTone(*button, tone);
    if (tone.isEmpty())
        button->setIcon(icon(iconName));
    button->setAutoDefault(false);
    return button;
}

bool isFinished(const api::AccessRequest &request)
{
    return !request.isPending() && request.status != api::RequestStatus::Approved;
}

/// Notices at once a kept order that the server has left out.
ShownStatus checkedStatusOf(const api::AccessRequest &request)
{
    if (!request.isSigned() && lacksReceipt(request))
        return {.icon = u"warning"_s, .tone = Tone::Bad};
    return statusOf(request);
}

QString rejectTip(bool isPending)
{
    return isPending ? tr("Asks for a reason, and ends the request (R in the list)")
                     : tr("Ends the approved request, if it is not too late");
}

} // namespace

RequestDetail::RequestDetail(Session &session, const NameOf &projectName, QWidget *parent)
    : QWidget(parent), m_session(session), m_projectName(projectName),
      m_icon(new IconLabel(20, this)), m_title(new TextBlock(tr("Request"), this)),
      m_production(makeLabel(TextRole::Body, tr("Production"), this)),
      m_deadline(new CountdownLabel(tr("Expires in %1"), tr("Expired"), this)),
      m_withdraw(makeAction(tr("&Withdraw…"), tr("Ends your request, if it is not too late"),
                            u"cancel"_s, u"withdraw"_s, {}, this)),
      m_again(makeAction(tr("Re&quest again…"), tr("Opens a new request for the same secret"),
                         u"submit"_s, u"again"_s, {}, this)),
      m_emergency(makeAction(tr("Emerge&ncy…"), {}, u"warning"_s, u"emergency"_s, {}, this)),
      m_reveal(makeAction(tr("&Reveal values…"),
                          tr("Lists the values. You can see each one once (Enter in the list)"),
                          u"reveal"_s, u"reveal"_s, u"primary"_s, this)),
      m_reject(
          makeAction(tr("&Reject…"), rejectTip(true), u"reject"_s, u"reject"_s, u"danger"_s, this)),
      m_approve(makeAction(tr("&Approve…"), tr("Shows what your approval causes (A in the list)"),
                           u"approve"_s, u"approve"_s, u"primary"_s, this)),
      m_history(new LineLabel(this)), m_outcome(new Banner(this)),
      m_link(makeAction(tr("Copy link"), tr("Copies a link that opens this request"), {},
                        u"copyLink"_s, u"link"_s, this)),
      m_details(makeAction(tr("Detai&ls"), tr("Shows or hides IDs, all events and the policy"), {},
                           u"details"_s, u"link"_s, this)),
      m_each(makeAction(tr("Show each"), tr("Gives each request its own row (Enter in the list)"),
                        {}, u"showEach"_s, u"link"_s, this)),
      m_body(new QStackedWidget(this)), m_facts(new FactList(this)),
      m_thread(new RequestThread(session, this)), m_further(new FactList(this)),
      m_timeline(new StateTimeline(this)), m_policy(new RequestPolicy(session, projectName, this)),
      m_rollout(new RequestRollout(session, this)), m_later(makeLabel(TextRole::Section, {}, this)),
      m_comment(makeAction(tr("Co&mment…"), tr("Asks or answers without a vote (C in the list)"),
                           {}, u"comment"_s, u"link"_s, this)),
      m_other(makeAction(tr("Show correction"), tr("One of the two requests replaces the other"),
                         {}, u"otherRequest"_s, u"link"_s, this))
{
    setObjectName(u"requestDetail"_s);
    m_outcome->setObjectName(u"outcome"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    makeUndo();
    makeHead();
    m_later->setObjectName(u"later"_s);
    m_later->setWordWrap(true);
    column->addWidget(m_later);
    column->addWidget(m_access);
    connect(m_access, &RequestAccess::changed, this, &RequestDetail::refresh);
    connect(m_access, &RequestAccess::firstWanted, this, &RequestDetail::otherWanted);
    column->addWidget(m_history);
    column->addWidget(m_outcome);
    m_valueLink = new ValueLinkBanner(session, this);
    column->addWidget(m_valueLink);
    makeOverview();
    makeDetails();
    // In a low window, the outcome takes its room from the rest.
    m_body->setMinimumHeight(fontMetrics().height() * 3);
    column->addWidget(m_body, 1);
    makeButtons();
    connect(m_approve, &QPushButton::clicked, this, &RequestDetail::approve);
    connect(m_reject, &QPushButton::clicked, this, &RequestDetail::reject);
    connect(m_withdraw, &QPushButton::clicked, this, [this] { Q_EMIT withdrawWanted(m_request); });
    connect(m_again, &QPushButton::clicked, this, [this] { Q_EMIT againWanted(m_request); });
    connect(m_emergency, &QPushButton::clicked, this, &RequestDetail::emergency);
    connect(m_reveal, &QPushButton::clicked, this, &RequestDetail::reveal);
    connect(&m_session, &Session::reachabilityChanged, this, &RequestDetail::render);
    m_settling.setSingleShot(true);
    connect(&m_settling, &QTimer::timeout, this, &RequestDetail::render);
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(this, [this] {
        if (isVisible())
            refresh();
    });
    renewEachMinute(this, [this] { renewTimes(); });
    clear();
}

QSize RequestDetail::sizeHint() const
{
    // The sentence, the facts of a usual request, and the buttons.
    constexpr int lines = 13;
    return {QWidget::sizeHint().width(), (fontMetrics().height() + spacing::one) * lines};
}

QSize RequestDetail::minimumSizeHint() const
{
    constexpr int lines = 7;
    return QWidget::minimumSizeHint().expandedTo(
        {0, (fontMetrics().height() + spacing::one) * lines});
}

void RequestDetail::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    constexpr int charactersOfBoth = 130;
    m_halves->setDirection(width() >= fontMetrics().averageCharWidth() * charactersOfBoth
                               ? QBoxLayout::LeftToRight
                               : QBoxLayout::TopToBottom);
    const bool isWide = m_halves->direction() == QBoxLayout::LeftToRight;
    m_halves->setStretch(0, isWide ? 1 : 0);
    m_halves->setSpacing(isWide ? spacing::four : spacing::two);
}

void RequestDetail::settle()
{
    m_settling.start(std::chrono::seconds(1));
    render();
}

void RequestDetail::copyLink(const api::AccessRequest &request)
{
    QGuiApplication::clipboard()->setText(linkTo(request));
    m_link->setText(tr("Copied"));
    QTimer::singleShot(std::chrono::seconds(2), this, [this] { m_link->setText(tr("Copy link")); });
}

void RequestDetail::approve()
{
    if (m_approve->isVisible() && m_approve->isEnabled())
        Q_EMIT approveWanted(m_request);
}

void RequestDetail::reject()
{
    if (m_reject->isVisible() && m_reject->isEnabled())
        Q_EMIT rejectWanted(m_request);
}

void RequestDetail::reveal()
{
    if (!m_reveal->isVisible() || !m_reveal->isEnabled())
        return;
    if (m_revealsAgain)
        Q_EMIT revealAgainWanted(m_request);
    else
        Q_EMIT revealWanted(m_request);
}

void RequestDetail::comment()
{
    if (m_comment->isVisible() && m_comment->isEnabled())
        Q_EMIT commentWanted(m_request);
}

void RequestDetail::emergency()
{
    if (m_emergency->isVisible() && m_emergency->isEnabled())
        Q_EMIT emergencyWanted(m_request);
}

void RequestDetail::showSecret()
{
    if (!isSet() && m_request.maySeeSecret.value_or(false))
        Q_EMIT secretWanted(m_request);
}

void RequestDetail::makeUndo()
{
    m_undo = makeAction(tr("&Undo…"), tr("Requests the keys as they were before this change"),
                        u"undo"_s, u"undo"_s, {}, this);
    m_undone = makeAction(tr("Show the change that this undoes"), tr("Opens that request"), {},
                          u"undoneRequest"_s, u"link"_s, this);
    m_itsUndo = makeAction(tr("Show the undo"), tr("Opens the request that has undone this change"),
                           {}, u"itsUndo"_s, u"link"_s, this);
    connect(m_itsUndo, &QPushButton::clicked, this, [this] {
        Q_EMIT otherWanted(m_request.undo.value_or(api::Undo()).requestId.value_or(QUuid()));
    });
    connect(m_undo, &QPushButton::clicked, this, [this] { Q_EMIT undoWanted(m_request); });
    connect(m_undone, &QPushButton::clicked, this,
            [this] { Q_EMIT otherWanted(m_request.undoesId.value_or(QUuid())); });
}

void RequestDetail::makeHead()
{
    auto *head = new QHBoxLayout;
    head->setSpacing(spacing::one);
    head->addWidget(m_icon, 0, Qt::AlignTop);
    m_production->setObjectName(u"production"_s);
    m_production->setProperty("role", u"production"_s);
    head->addWidget(m_production, 0, Qt::AlignTop);
    m_title->setFont(fontOf(TextRole::Heading));
    m_title->setIsName(true);
    head->addWidget(m_title, 1);
    m_history->setObjectName(u"history"_s);
    applyRole(*m_history, TextRole::Muted);
    // Its letters stand on the line of the sentence.
    m_deadline->setContentsMargins(0, 3, 0, 0);
    head->addWidget(m_deadline, 0, Qt::AlignTop);
    static_cast<QVBoxLayout *>(layout())->addLayout(head);
}

void RequestDetail::makeButtons()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(0, 0, 0, spacing::half);
    row->setSpacing(spacing::one);
    for (QPushButton *button :
         {m_approve, m_reveal, m_reject, m_emergency, m_again, m_undo, m_withdraw})
        row->addWidget(button);
    row->addStretch(1);
    for (QPushButton *button : {m_each, m_comment, m_link, m_details})
        row->addWidget(button);
    static_cast<QVBoxLayout *>(layout())->addLayout(row);
    m_details->setCheckable(true);
    connect(m_details, &QPushButton::toggled, this, [this](bool isShown) {
        m_details->setText(isShown ? tr("Hide detai&ls") : tr("Detai&ls"));
        m_policy->follow(m_request, isShown);
        renderFacts();
    });
    connect(m_each, &QPushButton::clicked, this, &RequestDetail::eachWanted);
    connect(m_comment, &QPushButton::clicked, this, &RequestDetail::comment);
    connect(m_other, &QPushButton::clicked, this, [this] {
        Q_EMIT otherWanted(
            m_request.correctedById.value_or(m_request.correctsId.value_or(QUuid())));
    });
    connect(m_link, &QPushButton::clicked, this, [this] { copyLink(m_request); });
}

void RequestDetail::makeOverview()
{
    auto *content = new QWidget;
    m_halves = new QBoxLayout(QBoxLayout::LeftToRight, content);
    m_halves->setContentsMargins(0, spacing::one, spacing::one, spacing::one);
    auto *change = new QVBoxLayout;
    change->setSpacing(spacing::half);
    change->addWidget(m_facts);
    for (QPushButton *link : {m_other, m_undone, m_itsUndo})
        change->addWidget(link, 0, Qt::AlignLeft);
    change->addStretch();
    auto *thread = new QVBoxLayout;
    thread->addWidget(m_thread);
    thread->addStretch(1);
    m_halves->addLayout(change, 1);
    m_halves->addLayout(thread, 1);
    m_body->addWidget(new ReadingArea(tr("Change and thread"), content, this));
    connect(m_thread, &RequestThread::changed, this, &RequestDetail::refresh);
    connect(m_thread, &RequestThread::told, this, &RequestDetail::told);
}

void RequestDetail::makeDetails()
{
    auto *tabs = new QTabWidget(this);
    tabs->setAccessibleName(tr("Details of the request"));
    const auto addScrolled = [&](QWidget *part, const QString &name) {
        auto *content = new QWidget;
        auto *column = new QVBoxLayout(content);
        column->setContentsMargins(0, spacing::one, spacing::one, spacing::one);
        column->addWidget(part);
        column->addStretch(1);
        tabs->addTab(new ReadingArea(name, content, this), name);
    };
    addScrolled(m_further, tr("Facts"));
    addScrolled(m_timeline, tr("All events"));
    tabs->addTab(m_policy, tr("Polic&y"));
    connect(m_policy, &RequestPolicy::explained, this, &RequestDetail::renderFacts);
    const int rollout = tabs->addTab(m_rollout, tr("R&ollout"));
    connect(m_rollout, &RequestRollout::offered, this,
            [tabs, rollout](bool isOffered) { tabs->setTabVisible(rollout, isOffered); });
    m_body->addWidget(tabs);
}

void RequestDetail::show(const api::AccessRequest &request, const RequestSet &set)
{
    if (request == m_row)
        return showSet(set);
    const bool isAnother = request.id != m_request.id;
    if (isAnother)
        clear();
    m_row = request;
    // Lists contain no votes, warnings or sentences. The fetched ones stay until the next reply.
    api::AccessRequest fetched = std::exchange(m_request, request);
    if (!isAnother && !fetched.source.isEmpty() && !m_request.approvals) {
        m_request.approvals = std::move(fetched.approvals);
        m_request.warnings = std::move(fetched.warnings);
        m_request.warningTexts = std::move(fetched.warningTexts);
        m_request.warningLevels = std::move(fetched.warningLevels);
        m_request.otherRequestId = fetched.otherRequestId;
        if (m_request.status.text() == fetched.status.text())
            m_request.progressText = std::move(fetched.progressText);
        m_request.mayCancel = fetched.mayCancel;
        m_request.mayReject = fetched.mayReject;
        m_request.mayCorrect = fetched.mayCorrect;
        m_request.mayComment = fetched.mayComment;
        m_request.mayRevealAgain = fetched.mayRevealAgain;
        m_request.mayEndAccess = fetched.mayEndAccess;
        m_request.mayUndo = fetched.mayUndo;
        m_request.maySeeSecret = fetched.maySeeSecret;
        m_request.keyChanges = std::move(fetched.keyChanges);
        m_request.reminders = std::move(fetched.reminders);
        m_request.mayUseEmergency = fetched.mayUseEmergency;
        m_request.whatToCheck = std::move(fetched.whatToCheck);
        m_request.note = std::move(fetched.note);
        m_request.history = std::move(fetched.history);
        m_request.source = std::move(fetched.source);
    }
    showSet(set);
    refresh();
}

void RequestDetail::showSet(const RequestSet &set)
{
    m_set = set;
    render();
}

void RequestDetail::showId(const QUuid &id)
{
    clear();
    m_request.id = id;
    refresh();
}

void RequestDetail::refresh()
{
    m_isAskedAgain = m_get.isRunning();
    if (!m_isAskedAgain && !m_request.id.isNull() && m_session.isSignedIn())
        fetch();
}

void RequestDetail::refreshAll()
{
    m_policy->expire();
    refresh();
}

void RequestDetail::followChange(const HeardEvents &events)
{
    if (mayChangeRequest(events, m_request))
        m_changes.noteChange();
}

void RequestDetail::fetch()
{
    QObject *context = m_get.start();
    m_session.requests().get(
        m_request.id, context,
        m_get.ending<api::AccessRequest>([this](ApiResult<api::AccessRequest> answer) {
            if (answer)
                take(*answer);
            if (std::exchange(m_isAskedAgain, false))
                return refresh();
            if (!answer && answer.error().kind == client::ApiError::Kind::Refused &&
                answer.error().status != 401)
                m_outcome->show(Tone::Bad, problemText(answer.error()));
        }));
    fetchTimeline();
}

void RequestDetail::fetchTimeline()
{
    QObject *timeline = m_timelineCall.start();
    m_session.requests().timeline(m_request.id, timeline,
                                  m_timelineCall.ending<client::Page<api::TimelineEvent>>(
                                      [this](ApiResult<client::Page<api::TimelineEvent>> answer) {
                                          if (answer)
                                              m_events = std::move(answer->items);
                                          m_threadProblem =
                                              answer ? QString() : problemText(answer.error());
                                          render();
                                      }));
}

void RequestDetail::take(const api::AccessRequest &request)
{
    if (request.id != m_request.id)
        return;
    const QString before = outcome();
    m_request = request;
    if (!request.mayDecide)
        m_set = {};
    render();
    if (outcome() != before) {
        // Screen readers announce it, as they do with a notice.
        m_outcome->setAccessibleName(outcome());
        QAccessibleEvent alert(m_outcome, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
    m_policy->follow(m_request, m_details->isChecked());
    m_rollout->show(m_request);
    if (awaitsKeys(m_request))
        m_keysPause.start(keysPause);
}

void RequestDetail::clear()
{
    m_isAskedAgain = false;
    m_get.cancel();
    m_timelineCall.cancel();
    m_request = {};
    m_row = {};
    m_set = {};
    m_events.clear();
    m_threadProblem.clear();
    m_policy->clear();
    m_rollout->clear();
    render();
}

QString RequestDetail::outcome() const
{
    return m_outcome->isHidden() ? QString() : m_outcome->text();
}

void RequestDetail::renderHead()
{
    const bool isShown = !m_request.requesterId.isNull();
    constexpr int maxShown = 400;
    const QString sentence =
        isSet() ? tr("%1 asks to %2 in %3.")
                      .arg(requesterNameText(m_request), actionOfSet(m_set.requests),
                           environmentOf(m_request, m_projectName))
                : summaryOf(m_request).sentence;
    m_title->show(isShown ? oneLine(sentence.left(maxShown)) : QString());
    const ShownStatus status = checkedStatusOf(m_request);
    m_icon->showIcon(isShown ? status.icon : QString(), status.tone);
    m_production->setVisible(m_request.isProduction());
    m_deadline->setEnd(isShown && m_request.isPending() ? std::optional(m_request.expiresAt)
                                                        : std::nullopt);
    m_each->setVisible(isSet());
    for (QPushButton *button : {m_link, m_details}) {
        button->setVisible(!isSet());
        button->setEnabled(isShown);
    }
    // The line keeps its room, because its text arrives after the rest.
    m_history->setVisible(!isSet() && m_request.isPending() && m_request.mayDecide);
    m_history->setText(historyText(m_request));
    m_history->setToolTip(m_history->text().toHtmlEscaped());
    const bool isUnusual = m_request.history && m_request.history->isFirstForProject;
    QFont font = fontOf(TextRole::Body);
    font.setWeight(isUnusual ? QFont::DemiBold : QFont::Normal);
    m_history->setFont(font);
}

void RequestDetail::renderTalk()
{
    m_later->setVisible(!isSet() && m_request.isPending() && m_request.notBefore);
    m_later->setText(tr("Not before %1").arg(api::notBeforeText(m_request, currentTime())));
    m_comment->setVisible(!isSet() && m_request.mayComment.value_or(false));
    m_comment->setEnabled(m_session.isSignedIn() && !m_session.offlineSince());
    m_other->setVisible(!isSet() && (m_request.correctsId || m_request.correctedById));
    m_other->setText(m_request.correctedById ? tr("Show correction")
                                             : tr("Show the request that this corrects"));
    m_valueLink->follow(m_request);
}

void RequestDetail::renderEmergency()
{
    const bool mayReview = m_request.mayReview.value_or(false);
    m_emergency->setVisible(mayReview || (!isSet() && m_request.isPending() &&
                                          m_request.mayUseEmergency.value_or(false)));
    m_emergency->setEnabled(m_session.isSignedIn() && !m_session.offlineSince() &&
                            !m_settling.isActive());
    m_emergency->setText(mayReview ? tr("Revie&w…") : tr("Emerge&ncy…"));
    m_emergency->setToolTip(
        mayReview ? tr("Closes the review of this emergency with your comment (E in the list)")
                  : tr("Approves the request without votes. A review must follow (E in the list)"));
}

void RequestDetail::render()
{
    const bool isShown = !m_request.requesterId.isNull();
    const bool isReachable = m_session.isSignedIn() && !m_session.offlineSince();
    const bool isOwn = isShown && m_request.requesterId == m_session.user().id;
    renderHead();
    renderTalk();
    m_access->follow(m_request);
    renderEmergency();
    const bool mayDecide = m_request.isPending() && m_request.mayDecide;
    m_approve->setVisible(mayDecide);
    m_reject->setVisible(mayDecide || m_request.mayReject.value_or(false));
    const bool isStop = isShown && !m_request.isPending();
    const QString count = isSet() ? u" %1"_s.arg(m_set.requests.size()) : QString();
    m_approve->setText(tr("&Approve%1…").arg(count));
    m_reject->setText(isStop ? tr("Sto&p…") : tr("&Reject%1…").arg(count));
    m_reject->setToolTip(rejectTip(!isStop));
    m_approve->setEnabled(isReachable && !m_settling.isActive());
    m_reject->setEnabled(isReachable && !m_settling.isActive());
    m_withdraw->setVisible(isOwn && !isSet() &&
                           (m_request.isPending() || m_request.mayCancel.value_or(false)));
    m_withdraw->setEnabled(isReachable);
    m_reveal->setEnabled(isReachable);
    m_undo->setVisible(m_request.mayUndo.value_or(false));
    m_undo->setEnabled(isReachable);
    m_undone->setVisible(!isSet() && m_request.undoesId);
    m_itsUndo->setVisible(m_request.undo && m_request.undo->requestId);
    renderOutcome();
    renderFacts();
}

void RequestDetail::renewTimes()
{
    if (m_reveal->isHidden() && !m_request.notBefore && !m_request.accessEndsAt)
        renderFacts();
    else
        render();
}

void RequestDetail::renderOutcome()
{
    const bool isShown = !m_request.requesterId.isNull();
    const bool isOwn = isShown && m_request.requesterId == m_session.user().id;
    const bool hadValues =
        isOwn && !m_request.isPatch() && m_request.status == api::RequestStatus::Executed;
    std::optional<ReadValues> values = hadValues ? readValuesIn(m_events) : std::nullopt;
    if (values && m_request.accessEndsAt)
        values->end = std::min(values->end, *m_request.accessEndsAt);
    const bool isRevealable =
        hadValues && (!values || (values->waiting > 0 && values->end > currentTime()));
    // The events arrive after the request.
    const bool isWaiting = isRevealable && (values || m_events.empty());
    m_revealsAgain = !isRevealable && isFinished(m_request) &&
                     m_request.mayRevealAgain.value_or(false) &&
                     api::hasRunningAccess(m_request, currentTime());
    m_reveal->setVisible(isRevealable || m_revealsAgain);
    m_reveal->setText(m_revealsAgain ? tr("&Reveal again") : tr("&Reveal values…"));
    renderAgain(isOwn && isFinished(m_request) && !isWaiting && !m_revealsAgain &&
                !m_request.correctedById);
    api::AccessRequest told = m_request;
    // Only the events tell why no value is left.
    if (values && !isRevealable)
        told.progressText = values->waiting == 0 ? tr("All values have been revealed.")
                                                 : tr("The time to reveal the values is over. "
                                                      "Request them again if you still need them.");
    QString outcome = isShown ? outcomeText(told) : QString();
    // If the outcome is unknown, the text already says what to check.
    if (isOwn && m_request.status == api::RequestStatus::Failed && !isOutcomeUnknown(m_request))
        outcome += u'\n' + tr("Request it again after the cause has been corrected.");
    if (outcome.isEmpty())
        return m_outcome->hide();
    m_outcome->show(checkedStatusOf(m_request).tone, outcome);
    Q_EMIT outcomeShown(m_request.id);
}

void RequestDetail::renderAgain(bool mayRepeat)
{
    const bool mayCorrect = !isSet() && m_request.mayCorrect.value_or(false);
    m_again->setVisible((mayCorrect || mayRepeat) &&
                        m_session.may(model::permissions::secretRequest));
    m_again->setText(mayCorrect ? tr("Corr&ect…") : tr("Re&quest again…"));
    const QString values = m_request.isSigned() ? QString() : tr(". Its values can stay");
    m_again->setToolTip(mayCorrect ? tr("Replaces your request with a new one") + values
                                   : tr("Opens a new request for the same secret"));
}

void RequestDetail::renderFacts()
{
    const bool isShown = !m_request.requesterId.isNull();
    m_body->setCurrentIndex(isShown && !isSet() && m_details->isChecked() ? 1 : 0);
    if (isSet())
        return renderSet();
    m_thread->show(m_request, m_events, m_policy->explanation());
    if (!isShown)
        return m_facts->show({});
    // Warnings come first, because the last lines are below the edge of a small window.
    std::vector<Fact> facts{
        warningsFact(m_request),
        otherRequestFact(m_request, [this](const QUuid &id) { Q_EMIT otherWanted(id); }),
        {.name = tr("Thread"), .value = m_threadProblem, .isWarning = true},
        lockFact(lock::shownLocationOf(m_request), m_request.isSigned())};
    std::ranges::move(changeFacts(m_request), std::back_inserter(facts));
    Fact secret{
        .name = tr("Secret"), .value = summaryOf(m_request).place, .isMono = true, .isBare = true};
    if (m_request.maySeeSecret.value_or(false))
        secret.open = [this] { showSecret(); };
    facts.insert(facts.end(),
                 {{tr("Version"), versionText(m_request)},
                  {.name = tr("Justification"), .value = m_request.justification, .hasLinks = true},
                  {tr("Ticket"), m_request.ticket},
                  requesterFact(m_request),
                  {tr("Pipeline"), m_request.pipelineText},
                  secret});
    m_facts->show(facts);
    if (m_details->isChecked())
        renderDetails();
}

void RequestDetail::renderSet()
{
    const QString different =
        counted(m_set.different, tr("request has its own row"), tr("requests have their own rows"));
    QStringList reasons = reasonsOf(m_set.requests);
    for (QString &reason : reasons)
        reason = oneLine(reason);
    m_facts->show({{.name = tr("Justification"), .value = reasons.join(u'\n'), .hasLinks = true},
                   requesterFact(m_request),
                   {tr("Different"), m_set.different > 0 ? different : QString()}});
    m_thread->showSet(m_set.requests);
}

void RequestDetail::renderDetails()
{
    const QUuid project = m_request.projectId.value_or(QUuid());
    const auto &explanation = m_policy->explanation();
    m_further->show(
        {{tr("ID"), core::toText(m_request.id), true},
         {tr("Requested"), exactText(m_request.createdAt)},
         {tr("Not before"), api::notBeforeText(m_request, currentTime())},
         {tr("Project"), project.isNull() ? QString() : m_projectName(project)},
         {tr("Environment"), m_request.environment.value_or(QString())},
         {tr("Store"), storeText(m_request)},
         // After the end of a request, its agents no longer matter.
         {tr("Agents"),
          explanation && !isFinished(m_request) ? agentsText(explanation->agents) : QString()}});
    std::vector<TimelineEntry> entries;
    entries.reserve(m_events.size());
    for (const api::TimelineEvent &event : m_events)
        entries.push_back(timelineEntry(event, m_request));
    m_timeline->show(entries);
}

} // namespace sb::console

#include "moc_request_detail.cpp"
