#include "console/requests/inbox/request_detail.h"

#include "console/requests/text/decision_text.h"
#include "console/requests/text/explanation_text.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/timeline_text.h"
#include "console/requests/view/set_members.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/access_text.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QAccessible>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

bool isFinished(const api::AccessRequest &request)
{
    return !request.isPending() && request.status != api::RequestStatus::Approved;
}

QString whyNothingIsLeft(const ReadValues &values, bool hasAccessEnded)
{
    if (values.waiting == 0)
        return RequestDetail::tr("All values have been revealed.");
    return hasAccessEnded
               ? RequestDetail::tr("Access has ended, so the remaining values can no longer be "
                                   "revealed. Request them again if you still need them.")
               : RequestDetail::tr("The time limit for revealing these values has passed. Request "
                                   "them again if you still need them.");
}

} // namespace

RequestDetail::RequestDetail(Session &session, const NameOf &projectName, QWidget *parent)
    : Detail(tr("Request"), parent), m_session(session), m_projectName(projectName),
      m_next(new Banner(this)), m_outcome(new Banner(this)),
      m_valueLink(new ValueLinkBanner(session, this)), m_view(new RequestView(this)),
      m_setTitle(makeLabel(TextRole::Section, tr("Secrets in this set"), this)),
      m_setCard(new Card(this)), m_relatedLinks(new QVBoxLayout), m_threadNote(new Banner(this)),
      m_thread(new RequestThread(session, this)), m_tabs(new QTabWidget(this)),
      m_further(new FactList(this)), m_timeline(new Timeline(this)),
      m_policy(new RequestPolicy(session, projectName, this)),
      m_rollout(new RequestRollout(session, this))
{
    setObjectName(u"requestDetail"_s);
    makeSections();
    makeDetails();
    connect(&m_get, &client::CallSlot::slowChanged, this, [this](bool isSlow) {
        m_isFetchSlow = isSlow;
        if (isSlow && m_fetched != m_request.id)
            refresh();
    });
    connect(&m_session, &Session::reachabilityChanged, this, &RequestDetail::render);
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(this, [this] {
        if (isVisible())
            refresh();
    });
    renewEachMinute(this, [this] { render(); });
    clear();
}

QPushButton *RequestDetail::addToFooter(const QString &name, bool isLink)
{
    QPushButton *button = isLink ? addLink(name, {}, {}) : addButton(name, {}, {});
    moveToEnd(*m_details);
    return button;
}

void RequestDetail::addRelated(const QString &name, const QString &text, const QString &what,
                               const std::function<std::optional<QUuid>()> &other)
{
    auto *link = new QPushButton(text, this);
    link->setObjectName(name);
    link->setToolTip(what);
    setTone(*link, u"link"_s);
    m_relatedLinks->addWidget(link, 0, Qt::AlignLeft);
    m_related.emplace_back(link, other);
    connect(link, &QPushButton::clicked, this,
            [this, other] { Q_EMIT otherWanted(other().value_or(QUuid())); });
}

void RequestDetail::makeSections()
{
    m_next->setObjectName(u"next"_s);
    m_outcome->setObjectName(u"outcome"_s);
    m_relatedLinks->setSpacing(0);
    connect(m_view, &RequestView::otherRequestWanted, this,
            [this] { Q_EMIT otherWanted(m_request.otherRequestId.value_or(QUuid())); });
    addRelated(u"correction"_s, tr("Show correction"),
               tr("Open the request that replaced this one"),
               [this] { return m_request.correctedById; });
    addRelated(u"corrected"_s, tr("Show original request"),
               tr("Open the request that this one replaced"),
               [this] { return m_request.correctsId; });
    addRelated(u"undoneRequest"_s, tr("Show original change"),
               tr("Open the change that this request undoes"), [this] {
                   return m_request.undone.value(u"is_hidden").toBool() ? std::nullopt
                                                                        : m_request.undoesId;
               });
    addRelated(u"itsUndo"_s, tr("Show undo request"), tr("Open the request that undid this change"),
               [this] { return m_request.undo.value_or(api::Undo()).requestId; });
    addRelated(u"openUndo"_s, tr("Show pending undo"),
               tr("Open the request that will undo changes in this set"),
               [this] { return m_request.set.value_or(api::RequestSet()).openUndoId; });
    addRelated(u"firstRequest"_s, tr("Show first request"),
               tr("Show the original request. Its approval also covers this request"),
               [this] { return m_request.accessRequestId; });
    sections().setSpacing(12);
    for (QWidget *part : std::initializer_list<QWidget *>{m_outcome, m_valueLink, m_view})
        sections().addWidget(part);
    sections().addLayout(m_relatedLinks);
    m_setCard->setObjectName(u"setMembers"_s);
    sections().addWidget(m_setTitle);
    sections().addWidget(m_setCard);
    for (QWidget *part : std::initializer_list<QWidget *>{m_threadNote, m_thread, m_tabs, m_next})
        sections().addWidget(part);
    connect(m_outcome, &Banner::actionTriggered, this, &RequestDetail::refresh);
    connect(m_thread, &RequestThread::changed, this, &RequestDetail::refresh);
    connect(m_thread, &RequestThread::noticeRaised, this, &RequestDetail::noticeRaised);
}

void RequestDetail::makeDetails()
{
    m_details =
        addLink(u"details"_s, tr("Detai&ls"), tr("Show or hide IDs, all events and the rule"));
    m_details->setCheckable(true);
    connect(m_details, &QPushButton::toggled, this, [this](bool isShown) {
        m_details->setText(isShown ? tr("Hide detai&ls") : tr("Detai&ls"));
        if (isShown)
            m_policy->fetch(m_request.id);
        renderView();
        renderMembers();
        scrollToTop();
    });
    m_tabs->setAccessibleName(tr("Request details"));
    m_tabs->setFixedHeight(scaled(420));
    const auto addScrolled = [&](QWidget *part, const QString &name) {
        auto *content = new QWidget;
        auto *column = new QVBoxLayout(content);
        column->setContentsMargins(0, spacing::two, spacing::one, spacing::one);
        column->addWidget(part);
        column->addStretch(1);
        m_tabs->addTab(new ReadingArea(name, content, this), name);
    };
    addScrolled(m_further, tr("Facts"));
    addScrolled(m_timeline, tr("All events"));
    m_tabs->addTab(m_policy, tr("Wh&y this rule"));
    connect(m_policy, &RequestPolicy::explained, this, &RequestDetail::renderView);
    const int rollout = m_tabs->addTab(m_rollout, tr("R&ollout"));
    connect(m_rollout, &RequestRollout::offered, this,
            [this, rollout](bool isOffered) { m_tabs->setTabVisible(rollout, isOffered); });
}

void RequestDetail::setRequest(const api::AccessRequest &request, const RequestBatch &batch)
{
    if (request == m_row)
        return showBatch(batch);
    const bool isAnother = request.id != m_request.id;
    if (isAnother)
        clear();
    m_row = request;
    // List rows lack the votes, warnings and the server's descriptions, so keep the previously
    // fetched ones until the next response.
    api::AccessRequest fetched = std::exchange(m_request, request);
    if (!isAnother && !fetched.source.isEmpty() && !m_request.approvals) {
        m_request.approvals = std::move(fetched.approvals);
        m_request.possibleApprovers = std::move(fetched.possibleApprovers);
        m_request.warnings = std::move(fetched.warnings);
        m_request.warningTexts = std::move(fetched.warningTexts);
        m_request.warningLevels = std::move(fetched.warningLevels);
        m_request.otherRequestId = fetched.otherRequestId;
        if (m_request.status.text() == fetched.status.text())
            m_request.progressText = std::move(fetched.progressText);
        if (m_request.approveCount == fetched.approveCount)
            m_request.approvalEffect = std::move(fetched.approvalEffect);
        m_request.mayCancel = fetched.mayCancel;
        m_request.mayReject = fetched.mayReject;
        m_request.mayCorrect = fetched.mayCorrect;
        m_request.mayComment = fetched.mayComment;
        m_request.mayRevealAgain = fetched.mayRevealAgain;
        m_request.mayEndAccess = fetched.mayEndAccess;
        m_request.databaseUsers = std::move(fetched.databaseUsers);
        m_request.foldedUsersText = std::move(fetched.foldedUsersText);
        m_request.mayUndo = fetched.mayUndo;
        m_request.undone = std::move(fetched.undone);
        m_request.maySeeSecret = fetched.maySeeSecret;
        m_request.keyChanges = std::move(fetched.keyChanges);
        m_request.reminders = std::move(fetched.reminders);
        m_request.mayUseEmergency = fetched.mayUseEmergency;
        m_request.whatToCheck = std::move(fetched.whatToCheck);
        m_request.note = std::move(fetched.note);
        m_request.correction = std::move(fetched.correction);
        m_request.history = std::move(fetched.history);
        m_request.source = std::move(fetched.source);
    }
    showBatch(batch);
    refresh();
}

void RequestDetail::showBatch(const RequestBatch &batch)
{
    m_batch = batch;
    render();
}

void RequestDetail::showId(const QUuid &id)
{
    clear();
    m_request.id = id;
    render();
    refresh();
}

void RequestDetail::refresh()
{
    // Holding an arrow key selects many requests in quick succession, so wait for the running call.
    // Only a slow one is abandoned.
    m_isRefreshPending = m_get.isRunning() && (m_fetched == m_request.id || !m_isFetchSlow);
    if (!m_isRefreshPending && !m_request.id.isNull() && m_session.isSignedIn())
        fetch();
}

void RequestDetail::followChange(const ReceivedEvents &events)
{
    const auto mayChange = [&events](const api::AccessRequest &request) {
        return mayChangeRequest(events, request);
    };
    if (mayChange(m_request) || std::ranges::any_of(m_members, mayChange))
        m_changes.noteChange();
}

void RequestDetail::fetch()
{
    m_fetched = m_request.id;
    m_session.requests().getWithApprovers(m_request.id, m_get, [this](auto response) {
        if (response)
            take(*response);
        if (std::exchange(m_isRefreshPending, false))
            return refresh();
        if (response || m_fetched != m_request.id || response.error().status == 401 ||
            response.error().kind == client::ApiError::Kind::Cancelled)
            return;
        // If the server is just unreachable, keep the displayed request. The offline banner
        // explains why it isn't updated.
        if (client::isRefusal(response.error()) || !hasArrived())
            showLoadError(response.error());
    });
    fetchTimeline();
}

void RequestDetail::fetchMembers()
{
    m_areMembersDue = m_membersCall.isRunning();
    if (m_areMembersDue || !m_request.setId)
        return;
    // A preview has the members, with the most serious first, even if nothing is left to decide.
    const bool isReview =
        m_request.isToReview() && m_request.set && m_request.set->counts.pending == 0;
    m_session.requests().previewDecision(
        {.action = isReview ? api::DecisionAction::Review : api::DecisionAction::Approve,
         .requestIds = {core::toText(m_request.id)}},
        m_membersCall, [this](auto response) { takeMembers(std::move(response)); });
}

void RequestDetail::takeMembers(client::ApiResult<api::DecisionPreview> response)
{
    m_membersProblem = response ? QString() : problemText(response.error());
    if (response) {
        const bool mayDecide =
            std::ranges::any_of(response->items, &api::DecisionItem::isDecidable);
        m_setEffect = mayDecide ? oneLine(api::withLocalTimes(response->effectText)) : QString();
        m_members.clear();
        for (api::DecisionItem &item : response->items) {
            if (isInSet(item.request))
                m_members.push_back(std::move(item.request));
        }
        m_setComments = std::move(response->concerns);
        std::erase_if(m_setComments, [](const auto &each) { return each.kind != "comment"_L1; });
    }
    // A set can be listed under a request that a correction has replaced.
    if (!m_members.empty() && isSet() && !isInSet(m_request))
        m_request = m_members.front();
    if (!m_members.empty())
        m_request.set = m_members.front().set;
    render();
    if (std::ranges::any_of(m_members, awaitsKeys))
        m_keysPause.start(keysPause);
    if (m_areMembersDue)
        fetchMembers();
}

void RequestDetail::showLoadError(const client::ApiError &error)
{
    // The user has lost access, so stop showing the request and its actions.
    if (error.status == 403 || error.status == 404) {
        m_timelineCall.cancel();
        m_membersCall.cancel();
        m_members.clear();
        m_setComments.clear();
        m_request = {.id = m_request.id};
        m_batch = {};
        m_events.clear();
    }
    m_problem = problemText(error);
    render();
}

void RequestDetail::fetchTimeline()
{
    m_session.requests().timeline(m_request.id, m_timelineCall, [this](auto response) {
        if (response)
            m_events = std::move(response->items);
        m_threadProblem = response ? QString() : problemText(response.error());
        render();
    });
}

void RequestDetail::take(const api::AccessRequest &request)
{
    if (request.id != m_request.id)
        return;
    const QString before = outcome();
    m_problem.clear();
    m_request = request;
    if (!request.setId && !request.mayDecide)
        m_batch = {};
    fetchMembers();
    render();
    if (outcome() != before) {
        // Make screen readers announce the new outcome, as they do for a notice.
        m_outcome->setAccessibleName(outcome());
        QAccessibleEvent alert(m_outcome, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
    if (m_details->isChecked())
        m_policy->fetch(m_request.id);
    m_rollout->setRequest(m_request);
    if (awaitsKeys(m_request))
        m_keysPause.start(keysPause);
}

void RequestDetail::clear()
{
    m_isRefreshPending = false;
    m_timelineCall.cancel();
    m_membersCall.cancel();
    m_members.clear();
    m_setComments.clear();
    m_membersProblem.clear();
    m_setEffect.clear();
    m_setCard->setUnfolded(false);
    m_request = {};
    m_row = {};
    m_batch = {};
    m_events.clear();
    m_problem.clear();
    m_threadProblem.clear();
    m_view->card().setUnfolded(false);
    scrollToTop();
    m_policy->clear();
    m_rollout->clear();
    render();
}

QString RequestDetail::outcome() const
{
    return m_outcome->isHidden() ? QString() : m_outcome->text();
}

void RequestDetail::render()
{
    m_details->setVisible(!isBatch());
    m_details->setEnabled(hasArrived());
    m_valueLink->follow(m_request);
    renderNext();
    renderOutcome();
    renderView();
    renderMembers();
    Q_EMIT rendered();
}

void RequestDetail::renderOutcome()
{
    const bool isShown = hasArrived();
    const bool isOwn = isShown && m_request.requesterId == m_session.user().id;
    const bool hadValues = isOwn && !isSet() && !m_request.isPatch() &&
                           m_request.status == api::RequestStatus::Executed;
    std::optional<ReadValues> values = hadValues ? readValuesIn(m_events) : std::nullopt;
    if (values && m_request.accessEndsAt)
        values->end = std::min(values->end, *m_request.accessEndsAt);
    // Also check the request's own access time, because the events can be older than the request's
    // data, and our clock can be behind the server's.
    const bool hasAccessEnded = (m_request.accessEndsAt || m_request.accessRequestId) &&
                                !api::hasRunningAccess(m_request, currentTime());
    const bool isRevealable = hadValues && !hasAccessEnded &&
                              (!values || (values->waiting > 0 && values->end > currentTime()));
    m_sequel.revealsAgain = !isRevealable && !isSet() && isFinished(m_request) &&
                            m_request.mayRevealAgain.value_or(false) &&
                            api::hasRunningAccess(m_request, currentTime());
    m_sequel.reveals =
        isRevealable || m_sequel.revealsAgain ||
        (isOwn && isSet() && std::ranges::any_of(m_members, &api::AccessRequest::isReadyToReveal));
    // The events arrive after the request, so assume until then that values are still waiting.
    const bool isWaiting = isRevealable && (values || m_events.empty());
    m_sequel.requestsAgain = isOwn && isFinished(m_request) && !isWaiting &&
                             !m_sequel.revealsAgain && !m_request.correctedById;
    api::AccessRequest adjusted = m_request;
    // Replace the server's text, because only the events show why no values are left.
    if (values && !isRevealable && !api::createsDatabaseUser(m_request))
        adjusted.progressText = whyNothingIsLeft(*values, hasAccessEnded);
    QString outcome = isShown ? outcomeText(adjusted) : QString();
    // If the outcome is unknown, the text already says what to check.
    if (isOwn && m_request.status == api::RequestStatus::Failed && !isOutcomeUnknown(m_request))
        outcome += u'\n' + tr("Submit a new request once the problem is fixed.");
    if (!m_problem.isEmpty())
        return m_outcome->showMessage(Tone::Bad, m_problem, tr("Try again"));
    showOutcome(outcome);
}

void RequestDetail::showOutcome(const QString &own)
{
    const bool isOfSet = m_request.set && (isSet() || isInSetOfChanges(m_request));
    if (isOfSet ? m_request.set->counts.pending > 0 : own.isEmpty())
        return m_outcome->hide();
    if (isOfSet) {
        const QStringList failures = failureLines(m_members);
        Sentence text;
        text.add(progressOfSet(*m_request.set), Emphasis::Bold);
        const QStringList followUps = followUpLines(m_members);
        // A member's own outcome already describes its emergency approval.
        for (const QString &line :
             failures + (isSet() ? emergencyLines(m_members) : QStringList()) + followUps)
            text.add(u'\n' + line);
        // The lines above already explain a rejection.
        if (!isSet() && m_request.status != api::RequestStatus::Rejected)
            text.add(u'\n' + tr("This request: %1").arg(own));
        Tone tone = failures.isEmpty() ? statusOfSet(*m_request.set).tone : Tone::Bad;
        if (tone != Tone::Bad && !followUps.isEmpty())
            tone = std::ranges::any_of(m_members, &api::AccessRequest::isToReview) ? Tone::Warning
                                                                                   : Tone::Info;
        m_outcome->showMessage(tone, text);
    } else {
        m_outcome->showMessage(checkedStatusOf(m_request).tone, own);
    }
    Q_EMIT outcomeShown(m_request.id);
}

void RequestDetail::renderMembers()
{
    const bool isShown = isSet() || !m_details->isChecked();
    const auto open = [this](const QUuid &id) { Q_EMIT otherWanted(id); };
    const CardLine problem{
        .name = tr("Problem"),
        .text = Sentence().add(m_membersProblem.isEmpty()
                                   ? QString()
                                   : tr("Could not load the set. %1").arg(m_membersProblem),
                               Emphasis::Alarm)};
    if (isShown)
        m_setCard->setLines(linesOfMembers(m_members, isSet() ? QUuid() : m_request.id, open),
                            {lineOfHiddenMembers(m_members),
                             isSet() ? lineOfSetHint(m_members) : CardLine(), problem});
    else
        m_setCard->hide();
    m_setTitle->setVisible(!m_setCard->isHidden() && !isSet());
}

void RequestDetail::renderView()
{
    const bool isSingle = hasArrived() && !isBatch();
    const bool showsDetails = isSingle && m_details->isChecked();
    if (isSet()) {
        showHeadlineOfSet(headline(), m_batch.requests.front(),
                          m_request.set.value_or(api::RequestSet()));
        m_view->showSet(m_members.empty() ? SetMembers{m_request} : m_members, m_setComments);
    } else if (isBatch()) {
        showHeadlineOfBatch(headline(), m_batch, m_projectName);
        m_view->showBatch(m_batch);
    } else if (isSingle) {
        const std::function<void()> open = [this] { Q_EMIT secretWanted(); };
        showHeadline(headline(), m_request, m_projectName,
                     m_request.maySeeSecret.value_or(false) ? open : nullptr);
        m_view->setRequest(m_request);
        m_thread->setRequest(m_request, m_events);
    } else {
        headline().title().setSentence(m_problem.isEmpty() ? tr("Loading…")
                                                           : tr("Could not load the request"));
        headline().showLine({}, {});
    }
    m_view->setVisible(hasArrived() && !showsDetails);
    m_thread->setVisible(isSingle && !showsDetails);
    for (const auto &[link, other] : m_related)
        link->setVisible(
            (isSet() ? link->objectName() == "openUndo"_L1 : isSingle && !showsDetails) && other());
    if (isSingle && !m_threadProblem.isEmpty())
        m_threadNote->showMessage(Tone::Bad,
                                  tr("Could not load the history. %1").arg(m_threadProblem));
    else
        m_threadNote->hide();
    m_tabs->setVisible(showsDetails);
    if (showsDetails)
        renderDetails();
}

void RequestDetail::renderNext()
{
    QString next;
    if (m_request.set && isInSet(m_request) && m_request.set->counts.pending > 0)
        next = m_setEffect.isEmpty() ? progressOfSet(*m_request.set) : m_setEffect;
    else if (isBatch() && !isSet())
        next = effectOfVotes(m_batch.requests);
    else if (hasArrived() && m_request.isPending() && m_request.mayDecide)
        next = approvalEffect(m_request);
    else if (m_request.isPending() && !m_request.progressText.isEmpty())
        next = progressOf(m_request);
    // The set's page has no thread, which is where a request says if its approvers can't be
    // reached.
    if (isSet() && m_request.isPending() && m_request.reminders)
        next = u"%1 %2"_s.arg(next, oneLine(api::withLocalTimes(m_request.reminders->remindText)))
                   .trimmed();
    if (next.isEmpty())
        m_next->hide();
    else
        m_next->showMessage(Tone::Info, next);
}

void RequestDetail::renderDetails()
{
    const auto &explanation = m_policy->explanation();
    QStringList users;
    for (const api::DatabaseUser &user : m_request.databaseUsers)
        users.append(oneLine(api::withLocalTimes(user.text)));
    m_further->setFacts(
        {{tr("ID"), core::toText(m_request.id), true},
         {tr("Requested"), exactText(m_request.createdAt)},
         {tr("Expires"), isFinished(m_request) ? QString() : exactText(m_request.expiresAt)},
         {tr("Project"), projectText(m_request, m_projectName)},
         {tr("Environment"), m_request.environment.value_or(QString())},
         {tr("Store"), storeText(m_request)},
         {tr("Database users"), users.join(u'\n')},
         // Approvers and agents no longer matter once the request has finished.
         {tr("Can approve"),
          explanation && m_request.isPending() ? approversText(*explanation) : QString()},
         {tr("In an emergency"),
          explanation && m_request.isPending() ? emergencyApproversText(*explanation) : QString()},
         {tr("Agents"),
          explanation && !isFinished(m_request) ? agentsText(explanation->agents) : QString()}});
    std::vector<TimelineEntry> entries;
    entries.reserve(m_events.size());
    for (const api::TimelineEvent &event : m_events)
        entries.push_back(timelineEntry(event, m_request));
    m_timeline->setEntries(entries);
}

} // namespace sb::console

#include "moc_request_detail.cpp"
