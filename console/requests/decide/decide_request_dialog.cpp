#include "console/requests/decide/decide_request_dialog.h"

#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/timeline_text.h"
#include "console/requests/view/vote_parts.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"

#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

QString titleOf(const api::AccessRequest &request, DecideRequestDialog::Decision decision)
{
    if (decision == DecideRequestDialog::Decision::Approve)
        return request.deletesSecret ? tr("Approve this deletion?") : tr("Approve this request?");
    return request.isPending() ? tr("Reject this request?") : tr("Stop this request?");
}

QString buttonOf(const api::AccessRequest &request, DecideRequestDialog::Decision decision)
{
    if (decision == DecideRequestDialog::Decision::Approve)
        return request.deletesSecret ? tr("&Approve deletion") : tr("&Approve");
    return request.isPending() ? tr("&Reject") : tr("&Stop");
}

const QStringList &reasonTemplates()
{
    static const QStringList templates{
        tr("The reason does not explain what this is for."),
        tr("Please try this in another environment first."),
        tr("This secret belongs to another team. Please ask them."),
        tr("Not now: we are in a change freeze."),
        tr("The keys look wrong. Please check them and submit a new request."),
    };
    return templates;
}

QString rejectionEffect(const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        return request.isPending()
                   ? tr("A single rejection closes the request. The secret will not be changed.")
                   : tr("This request is already approved. If no agent has picked it up yet, the "
                        "secret will not be changed.");
    if (request.isPending())
        return request.isPatch()
                   ? tr("A single rejection closes the request. Nothing will be written.")
                   : tr("A single rejection closes the request. Nothing will be read.");
    return request.isPatch() ? tr("This request is already approved. If no agent has fetched a "
                                  "value yet, nothing will be written.")
                             : tr("This request is already approved. If no value has been revealed "
                                  "yet, the values will be deleted.");
}

} // namespace

DecideRequestDialog::DecideRequestDialog(Session &session, const api::AccessRequest &request,
                                         Decision decision, QWidget *parent,
                                         const NameOf &projectName)
    : DecisionDialog(titleOf(request, decision), buttonOf(request, decision), parent),
      m_session(session), m_request(request), m_decision(decision),
      m_brief(new RequestBrief(projectName, this)), m_effect(new Banner(this)),
      m_text(new QPlainTextEdit(this))
{
    setObjectName(u"decideRequestDialog"_s);
    m_effect->setObjectName(u"effect"_s);
    column().insertWidget(1, m_brief, 1);
    column().insertWidget(1, m_order);
    addBelowForm(m_order->summary());
    addBelowForm(*m_effect);
    connect(m_order, &OrderView::grown, this, [this] { pointOut(m_order->summary()); });
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    if (decision == Decision::Approve)
        makeApprove();
    else
        makeReject();
    showFacts();
    m_fetchPause.setSingleShot(true);
    connect(&m_fetchPause, &QTimer::timeout, this, &DecideRequestDialog::fetchRequest);
    connect(&m_session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        if (mayChangeRequest(events, m_request))
            fetchRequest();
    });
    fetchRequest();
}

void DecideRequestDialog::showFacts()
{
    m_brief->setRequest(m_request);
    const bool isApproval = m_decision == Decision::Approve;
    if (isApproval)
        m_order->follow(m_request);
    const QString effect = isApproval ? approvalEffect(m_request) : rejectionEffect(m_request);
    if (m_request.isProduction())
        m_effect->showMessage(Tone::Production,
                              Sentence().add(tr("Production."), Emphasis::Bold).add(u' ' + effect));
    else
        m_effect->showMessage(!isApproval && isStop() ? Tone::Warning : Tone::Info, effect);
    sendButton().setAccessibleDescription(m_effect->text());
}

void DecideRequestDialog::makeApprove()
{
    m_text->setObjectName(u"comment"_s);
    addField(u"/comment"_s, tr("&Comment"), m_text);
    addBesideLabel(
        *m_text, {hintAbove(*m_text, tr("Optional. Visible to anyone who can see this request."))});
    sendButton().setToolTip(tr("Or press Enter (Ctrl+Enter in the comment field)"));
    focusButtonWhenEnabled();
}

void DecideRequestDialog::makeReject()
{
    setTone(sendButton(), u"danger"_s);
    auto *templates = new QPushButton(tr("&Use a template…"), this);
    templates->setObjectName(u"templates"_s);
    templates->setToolTip(tr("Insert a common reason. You can edit it afterwards."));
    templates->setAutoDefault(false);
    setTone(*templates, u"inlineLink"_s);
    auto *menu = new QMenu(templates);
    for (const QString &reason : reasonTemplates())
        menu->addAction(reason, this, [this, reason] {
            m_text->setPlainText(reason);
            m_text->setFocus();
        });
    connect(templates, &QPushButton::clicked, menu,
            [=] { menu->popup(templates->mapToGlobal(templates->rect().bottomLeft())); });
    m_text->setObjectName(u"reason"_s);
    addField(u"/reason"_s, tr("Reaso&n"), m_text);
    addBesideLabel(*m_text, {hintAbove(*m_text, tr("Visible to the requester.")), templates});
    sendButton().setToolTip(tr("Or press Ctrl+Enter in the reason field"));
    m_text->setFocus();
}

bool DecideRequestDialog::isStop() const
{
    return m_decision == Decision::Reject && !m_request.isPending();
}

void DecideRequestDialog::pointOut(QWidget &unread)
{
    // Keep the focus off the button, so that a later Enter doesn't approve either.
    if (m_hasFetched && (focusWidget() == &sendButton() || focusWidget() == this))
        m_text->setFocus();
    pause();
    makeRoom();
    bringIntoView(unread);
}

bool DecideRequestDialog::isReady() const
{
    return m_hasFetched && !m_isOver;
}

void DecideRequestDialog::send()
{
    const QString text = m_text->toPlainText().trimmed();
    if (m_decision == Decision::Reject && text.isEmpty())
        return showFault(u"/reason"_s, tr("Enter a reason."));
    QObject *context = call().start();
    auto done = call().ending<api::AccessRequest>([this](ApiResult<api::AccessRequest> response) {
        if (response) {
            Q_EMIT decided(*response);
            return accept();
        }
        key().follow(response.error());
        const bool hasChanged = isStaleApproval(response.error());
        showProblem(hasChanged ? staleApprovalText(response.error())
                               : problemText(response.error()));
        if (isStop() && response.error().status == 409)
            m_refusal = problemText(response.error());
        if (hasChanged || response.error().status == 409 || response.error().status == 422)
            fetchRequest();
    });
    if (m_decision == Decision::Reject)
        return m_session.requests().reject(m_request.id, text, key().text(), context,
                                           std::move(done));
    const client::ApprovalVote seen{.comment = text,
                                    .seenApprovals = m_request.approveCount,
                                    .deletesSecret = m_request.deletesSecret,
                                    .seenWarnings = m_request.warnings,
                                    .seenComments = client::colleagueCommentIds(m_request)};
    m_order->sign(context, done, [this, seen, context, done](const QString &signature) {
        client::ApprovalVote vote = seen;
        vote.signature = signature;
        m_session.requests().approve(m_request.id, vote, key().text(), context, done);
    });
}

void DecideRequestDialog::fetchRequest()
{
    // No fetch is needed during a vote, because its response reports the outcome.
    if (m_isOver || call().isRunning())
        return;
    m_session.requests().get(m_request.id, m_fetchCall, [this](auto response) {
        // Don't allow an approval based on the request that the page passed in, which can be five
        // minutes old and may lack a warning.
        if (!response && !m_hasFetched && m_decision == Decision::Approve)
            return showLoadError(response.error());
        // An earlier fetch failed and the user has been reading the page's older data, so restart
        // the reading pause.
        if (!m_hasFetched && !problem().isEmpty()) {
            clearProblem();
            pause();
        }
        if (response && !call().isRunning())
            follow(*response);
        m_hasFetched = true;
        offerButton();
    });
}

void DecideRequestDialog::showLoadError(const client::ApiError &error)
{
    showProblem(tr("You can approve once the request has loaded. %1").arg(problemText(error)));
    if (error.isTransient())
        m_fetchPause.start(keysPause);
}

void DecideRequestDialog::follow(const api::AccessRequest &request)
{
    const bool mayVote = request.isPending() && request.mayDecide;
    if (!mayVote && !(m_decision == Decision::Reject && request.mayReject.value_or(false))) {
        if (const QString why = stricterRuleText(request); !why.isEmpty())
            m_refusal = why;
        const QString outcome = outcomeText(request);
        return showOutcome(outcome.isEmpty() ? tr("You can no longer vote on this request.")
                                             : outcome);
    }
    const QString before = m_effect->text();
    const api::AccessRequest earlier = std::exchange(m_request, request);
    showFacts();
    if (QWidget *changed = m_brief->changedPart(earlier, request))
        pointOut(*changed);
    else if (m_hasFetched && m_effect->text() != before)
        pointOut(*m_effect);
    else if (!m_hasFetched)
        makeRoom();
    if (awaitsKeys(request))
        m_fetchPause.start(keysPause);
}

void DecideRequestDialog::showOutcome(const QString &text)
{
    m_isOver = true;
    showProblem(m_refusal.isEmpty() ? tr("This request has already been decided. %1").arg(text)
                                    : m_refusal);
    m_effect->hide();
    sendButton().hide();
    m_text->setEnabled(false);
    buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
}

} // namespace sb::console

#include "moc_decide_request_dialog.cpp"
