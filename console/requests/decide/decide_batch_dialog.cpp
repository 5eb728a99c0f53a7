#include "console/requests/decide/decide_batch_dialog.h"

#include "console/requests/batch_text.h"
#include "console/requests/decide/vote_parts.h"
#include "console/requests/decision_text.h"
#include "console/requests/request_view.h"
#include "console/requests/timeline_text.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/access_text.h"
#include "shared/api/alike_requests.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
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

void showRemark(QLabel &label, const QString &text, const QString &tone)
{
    label.setText(text);
    setTone(label, tone);
    label.setVisible(!text.isEmpty());
}

QString shortReasonOf(const AccessRequest &request)
{
    return isLongQuote(request.justification)
               ? tr("Too long to show here. See the full reason below the list.")
               : oneLine(request.justification);
}

/// Returns the reason that all have, or those that are too long for the line of their request.
std::vector<CardLine> linesOfReasons(const std::vector<AccessRequest> &requests, bool hasOneReason)
{
    if (hasOneReason)
        return {{.name = tr("Reason"),
                 .text = requests.front().justification,
                 .caption = tr("Reason")}};
    std::vector<CardLine> lines;
    for (const AccessRequest &request : requests) {
        if (isLongQuote(request.justification))
            lines.push_back({.name = tr("Reason"),
                             .text = request.justification,
                             .caption = tr("Reason for %1").arg(oneLine(request.shownName()))});
    }
    return lines;
}

/// Returns e.g. `PASSWORD (replaced; random, 32 characters)`.
QString keyWithMarks(const AccessRequest &request, const QString &key)
{
    const api::KeyChanges changes = request.keyChanges.value_or(api::KeyChanges());
    const auto known = std::ranges::find(changes.keys, key, &api::KeyChange::keyName);
    QStringList marks;
    if (request.removedKeys.contains(key))
        marks << tr("remove");
    // A suspicious key has a warning of its own.
    if (known != changes.keys.end() && !known->isSuspicious &&
        known->state != api::KeyState::Removed)
        marks << labelOfKeyState(known->state) << known->note;
    if (request.generatedValues.contains(key))
        marks << randomValueText(request, key);
    marks.removeAll(QString());
    return marks.isEmpty() ? key : u"%1 (%2)"_s.arg(key, marks.join(u"; "_s));
}

/// Describes what the request does, naming each key once.
QString actionTextOf(const AccessRequest &request)
{
    const QString change = api::changeText(request, api::Tense::Order);
    QStringList keys;
    for (const QString &key : request.targetKeys)
        keys.append(keyWithMarks(request, key));
    const QString verb = !change.isEmpty()   ? QString(change + u':')
                         : request.isPatch() ? tr("Change")
                                             : tr("Read");
    const QString text = u"%1 %2"_s.arg(verb, keys.isEmpty() ? tr("all keys") : keys.join(u", "_s));
    // An older server sends no name, which would say store and mount.
    return oneLine(request.secretName.isEmpty() ? tr("%1 in %2").arg(text, storeText(request))
                                                : text);
}

} // namespace

DecideBatchDialog::DecideBatchDialog(Session &session, const std::vector<AccessRequest> &requests,
                                     api::Decision decision, const NameOf &projectName,
                                     QWidget *parent)
    : FormDialog(decision == api::Decision::Approve ? tr("Approve these requests?")
                                                    : tr("Reject these requests?"),
                 {}, Enter::DoesNothing, parent),
      m_session(session), m_decision(decision), m_projectName(projectName),
      m_hasOneReason(reasonsOf(requests).size() == 1),
      m_headline(new Headline(tr("Requests"), TextRole::Strong, this)),
      m_text(new QPlainTextEdit(this)), m_effect(new Banner(this))
{
    setObjectName(u"decideSeveralDialog"_s);
    auto *list = new QFrame(this);
    list->setProperty("role", u"card"_s);
    auto *lines = new QVBoxLayout(list);
    lines->setContentsMargins(0, 0, 0, 0);
    lines->setSpacing(0);
    for (const AccessRequest &request : requests)
        lines->addWidget(addRequest(request));
    auto *reasons = new Card(this);
    column().insertWidget(1, m_headline);
    column().insertWidget(2, list);
    const bool isReasonFirst = m_hasOneReason && !isLongQuote(requests.front().justification);
    column().insertWidget(isReasonFirst ? 2 : 3, reasons);
    reasons->setLines({}, linesOfReasons(requests, m_hasOneReason));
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
        setFocus();
    } else {
        setTone(sendButton(), u"danger"_s);
        m_text->setFocus();
    }
    m_settling.setSingleShot(true);
    connect(&m_settling, &QTimer::timeout, this, &DecideBatchDialog::offerButton);
    connect(&call(), &client::CallSlot::runningChanged, this, &DecideBatchDialog::offerButton);
    connect(&m_session, &Session::happened, this, [this](const client::ChangeNotice &notice) {
        for (Row &row : m_rows)
            row.isDue = row.isDue || core::toText(row.request.id) == notice.requestId();
        fetchNext();
    });
    // Without live updates, only a poll reveals new comments and warnings.
    connect(&m_session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        for (Row &row : m_rows)
            row.isDue = row.isDue || events.empty();
        fetchNext();
    });
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(this, [this] {
        for (Row &row : m_rows)
            row.isDue = row.isDue || awaitsKeys(row.request);
        fetchNext();
    });
    showCommon();
    showEffect();
    settle();
    fetchNext();
}

QWidget *DecideBatchDialog::addRequest(const AccessRequest &request)
{
    const QString id = core::toText(request.id);
    Row row{.request = request,
            .tick = new QCheckBox(this),
            .facts = new TextBlock(tr("Request for %1").arg(oneLine(request.shownName())), this),
            .warnings = makeLabel(TextRole::Body, {}, this),
            .comment = new TextBlock(tr("Comment on %1").arg(oneLine(request.shownName())), this),
            .result = makeLabel(TextRole::Body, {}, this)};
    row.tick->setObjectName(u"tick-"_s + id);
    row.tick->setAccessibleName(oneLine(request.shownName()));
    row.tick->setToolTip(tr("Deselect to skip this request"));
    row.tick->setChecked(true);
    connect(row.tick, &QCheckBox::clicked, this, &DecideBatchDialog::showEffect);
    auto *secret = new TextBlock(tr("Secret"), this);
    secret->setFont(fontOf(TextRole::Mono));
    secret->setIsName(true);
    secret->setSentence(request.shownName());
    row.facts->setObjectName(u"facts-"_s + id);
    row.facts->setIsName(true);
    setTone(*row.facts, u"muted"_s);
    row.warnings->setObjectName(u"warnings-"_s + id);
    row.comment->setObjectName(u"comment-"_s + id);
    row.result->setObjectName(u"result-"_s + id);
    auto *line = new QFrame(this);
    line->setProperty("role", u"line"_s);
    setTone(*line, m_rows.empty() ? u"first"_s : QString());
    auto *grid = new QGridLayout(line);
    grid->setContentsMargins(spacing::two, scaled(5), spacing::two, scaled(4));
    grid->setHorizontalSpacing(spacing::half);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    grid->addWidget(row.tick, 0, 0, Qt::AlignTop);
    grid->addWidget(secret, 0, 1);
    grid->addWidget(row.facts, 1, 1);
    for (QLabel *label : {row.warnings, row.result}) {
        label->setWordWrap(true);
        label->hide();
    }
    for (QWidget *part : std::initializer_list<QWidget *>{row.warnings, row.comment, row.result})
        grid->addWidget(part, grid->rowCount(), 1);
    showRequest(row);
    m_rows.push_back(std::move(row));
    return line;
}

bool DecideBatchDialog::showRequest(Row &row)
{
    const AccessRequest &request = row.request;
    const api::KeyChanges keys = request.keyChanges.value_or(api::KeyChanges());
    // The line breaks of users must not look like further facts.
    QStringList facts{
        actionTextOf(request),
        request.dueAt ? tr("Next due %1").arg(api::laterText(*request.dueAt)) : QString(),
        api::accessText(request, currentTime()),
        oneLine(api::undoText(request)),
        request.notBefore ? tr("Not before %1").arg(api::notBeforeText(request, currentTime()))
                          : QString(),
        oneLine(api::askedValueLines(request.askedValues, request.isPending()).join(u"; "_s)),
        m_hasOneReason || request.justification.isEmpty()
            ? QString()
            : tr("Reason: %1").arg(shortReasonOf(request)),
        request.history && request.history->isFirstForProject ? historyText(request) : QString(),
        isApproval() && request.requiredApprovals > 1 ? approvalEffect(request) : QString()};
    facts.removeAll(QString());
    QStringList warnings;
    for (const QString &line : api::warningLines(request))
        warnings.append(tr("Warning: %1").arg(line));
    warnings += keyLines(keys, true);
    const QString before = row.tick->accessibleDescription();
    row.facts->setSentence(facts.join(u'\n'), true);
    const bool isMistake = hasMistake(request.warningLevels) || !keyLines(keys, true).isEmpty();
    showRemark(*row.warnings, warnings.join(u'\n'), isMistake ? u"bad"_s : QString());
    Sentence comment;
    if (request.colleagueComment)
        comment
            .add(tr("%1 commented: ").arg(oneLine(authorText(*request.colleagueComment))),
                 Emphasis::Bold)
            .add(oneLine(excerptOf(request.colleagueComment->text)));
    row.comment->setSentence(comment, true);
    row.comment->setVisible(request.colleagueComment.has_value());
    row.tick->setAccessibleDescription(
        (facts + warnings + QStringList{comment.text}).join(u'\n').trimmed());
    return row.tick->accessibleDescription() != before;
}

void DecideBatchDialog::showCommon()
{
    RequestBatch batch;
    for (const Row &row : m_rows)
        batch.requests.push_back(row.request);
    showHeadlineOfBatch(*m_headline, batch, m_projectName);
    // With the address, because some people can choose their name.
    m_headline->showLine({}, oneLine(requesterText(batch.requests.front())));
}

void DecideBatchDialog::showEffect()
{
    std::vector<AccessRequest> ticked;
    for (const Row &row : m_rows) {
        if (row.isTicked())
            ticked.push_back(row.request);
    }
    const QString count = counted(static_cast<int>(ticked.size()), tr("request"), tr("requests"));
    sendButton().setText((isApproval() ? tr("&Approve %1") : tr("&Reject %1")).arg(count));
    const bool hasWarnings = std::any_of(ticked.begin(), ticked.end(),
                                         [](const auto &each) { return !each.warnings.isEmpty(); });
    m_effect->showMessage(hasWarnings ? Tone::Warning : Tone::Info,
                          api::totalText(ticked) + u'\n' + effectOfVotes(ticked, m_decision));
    m_effect->setVisible(!ticked.empty());
    sendButton().setAccessibleDescription(m_effect->text());
    offerButton();
}

void DecideBatchDialog::settle()
{
    m_settling.start(settlingTime);
    offerButton();
}

void DecideBatchDialog::offerButton()
{
    const auto any = [this](auto isSo) { return std::any_of(m_rows.begin(), m_rows.end(), isSo); };
    const bool isPossible = !m_settling.isActive() && !call().isRunning() &&
                            any([](const Row &row) { return row.isTicked(); }) &&
                            !any([](const Row &row) { return row.state == State::Loading; });
    // A disabled button would pass the focus on to Cancel.
    if (!isPossible && focusWidget() == &sendButton())
        setFocus();
    sendButton().setEnabled(isPossible);
    if (isPossible && isApproval() && (!focusWidget() || focusWidget() == this))
        sendButton().setFocus();
}

void DecideBatchDialog::showEvent(QShowEvent *event)
{
    FormDialog::showEvent(event);
    if (!event->spontaneous())
        settle();
}

void DecideBatchDialog::fetchNext()
{
    const auto row = std::find_if(m_rows.begin(), m_rows.end(), [](const Row &each) {
        return each.isDue && each.state <= State::Open;
    });
    // What the user has confirmed stays as it is until all votes are sent.
    if (row == m_rows.end() || m_fetchCall.isRunning() || call().isRunning())
        return;
    row->isDue = false;
    m_session.requests().get(row->request.id, m_fetchCall, [this, row](const auto &response) {
        const QString effect = m_effect->text();
        const bool isFirstFetch = row->state == State::Loading;
        const bool warns = response && hasNewWarning(row->request, *response);
        const bool isCommented = response && hasNewComment(row->request, *response);
        if (call().isRunning())
            row->isDue = true;
        else if (response)
            follow(*row, *response);
        else if (row->state == State::Loading)
            endRow(*row, State::Closed,
                   tr("Skipped because it could not be loaded. %1")
                       .arg(problemText(response.error())));
        // The name of the project may have arrived meanwhile.
        showCommon();
        showEffect();
        if (warns || isCommented || m_effect->text() != effect) {
            makeRoom();
            // The user reads a list that has just loaded from its top.
            const auto warned = isFirstFetch ? std::find_if(m_rows.begin(), row,
                                                            std::mem_fn(&Row::isTickedAndWarned))
                                             : row;
            bringIntoView(warns || isCommented ? *warned->warnings->parentWidget() : *m_effect);
        }
        fetchNext();
    });
}

void DecideBatchDialog::deselectIfUnusual(Row &row, const AccessRequest &update)
{
    const bool isCommented = hasNewComment(row.request, update);
    // An agent may report a misspelt key only now, and the row may be below the edge.
    const bool isNoLongerRoutine = summaryOf(row.request).isRoutine && !summaryOf(update).isRoutine;
    // Until its first fetch, a row comes from a list, which has no warnings to compare with.
    const bool hasUnseenWarning =
        row.state != State::Loading &&
        std::ranges::any_of(update.warnings, [&](const QString &code) {
            return !model::isQueueWarning(code) && !row.request.warnings.contains(code);
        });
    const bool isWarned = isApproval() && (isNoLongerRoutine || hasUnseenWarning);
    if (!row.tick->isChecked() || !(isCommented || isWarned))
        return;
    row.tick->setChecked(false);
    showRemark(*row.result,
               isCommented ? tr("Deselected because of a new comment.")
                           : tr("Deselected because of a new warning."),
               u"bad"_s);
}

void DecideBatchDialog::follow(Row &row, const AccessRequest &request)
{
    const QString why = api::whyNotTogether(row.request, request);
    if (why.isEmpty()) {
        deselectIfUnusual(row, request);
        row.request = request;
        row.state = State::Open;
        if (showRequest(row))
            settle();
        if (awaitsKeys(request))
            m_keysPause.start(keysPause);
        return;
    }
    // The answer to the vote was lost.
    if (row.isConfirmed && hasVoteOf(request, m_session.user().id, m_decision)) {
        row.request = request;
        endRow(row, State::Voted, decisionNotice(request));
    } else {
        endRow(row, State::Closed,
               tr("Skipped. %1").arg(request.isPending() ? why : oneLine(outcomeText(request))));
    }
    settle();
    if (m_hasSent)
        showResults();
}

void DecideBatchDialog::endRow(Row &row, State state, const QString &text)
{
    row.state = state;
    row.tick->setChecked(state == State::Voted);
    row.tick->setEnabled(false);
    row.warnings->hide();
    showRemark(*row.result, text, state == State::Voted ? u"good"_s : u"bad"_s);
}

void DecideBatchDialog::send()
{
    if (!isApproval() && m_text->toPlainText().trimmed().isEmpty())
        return showFault(u"/reason"_s, tr("Enter a reason."));
    m_hasSent = true;
    m_text->setReadOnly(true);
    for (Row &row : m_rows) {
        row.isConfirmed = row.isTicked();
        row.tick->setEnabled(false);
        // Its answer replaces this.
        if (row.isConfirmed)
            showRemark(*row.result, tr("Not sent yet."), {});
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
            row.tick->setEnabled(row.state == State::Open);
        settle();
        showResults();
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
                                      .seenWarnings = row.request.warnings},
                                     row.key.text(), context, std::move(done));
    else
        m_session.requests().reject(row.request.id, text, row.key.text(), context, std::move(done));
}

void DecideBatchDialog::takeResponse(std::size_t at, const ApiResult<AccessRequest> &response)
{
    Row &row = m_rows[at];
    if (response) {
        row.request = *response;
        endRow(row, State::Voted, decisionNotice(*response));
    } else {
        row.key.follow(response.error());
        row.isDue = true;
        showRemark(*row.result, failedVoteText(response.error()), u"bad"_s);
    }
    voteFrom(!response && client::endsSeries(response.error()) ? m_rows.size() : at + 1);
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
    std::vector<AccessRequest> voted;
    for (const Row &row : m_rows) {
        if (row.state == State::Voted)
            voted.push_back(row.request);
    }
    return voted;
}

void DecideBatchDialog::reject()
{
    if (!asksToWait())
        FormDialog::reject();
}

} // namespace sb::console

#include "moc_decide_batch_dialog.cpp"
