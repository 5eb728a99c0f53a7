#include "console/requests/decide/emergency_dialog.h"

#include "console/requests/text/decision_text.h"
#include "console/requests/view/vote_parts.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/texts/key_text.h"

#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;

EmergencyDialog::EmergencyDialog(Session &session, const api::AccessRequest &request,
                                 QWidget *parent, const NameOf &projectName)
    : DecisionDialog(
          request.emergency ? tr("Close this emergency review?") : tr("Give emergency approval?"),
          request.emergency ? tr("Close re&view") : tr("&Approve without votes"), parent),
      m_session(session), m_request(request), m_isReview(request.emergency.has_value()),
      m_pointer(m_isReview ? u"/comment"_s : u"/reason"_s),
      m_brief(new RequestBrief(projectName, this)), m_effect(new Banner(this)),
      m_text(new QPlainTextEdit(this))
{
    setObjectName(u"emergencyDialog"_s);
    m_effect->setObjectName(u"effect"_s);
    column().insertWidget(1, m_brief, 1);
    column().insertWidget(1, m_order);
    addBelowForm(m_order->summary());
    addBelowForm(*m_effect);
    m_text->setObjectName(u"text"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    addField(m_pointer, m_isReview ? tr("&Comment") : tr("&Reason"), m_text);
    addBesideLabel(
        *m_text,
        {hintAbove(*m_text,
                   tr("Visible to anyone who can see this request. Don't include secrets."))});
    connect(m_order, &OrderView::grown, this, [this] {
        offerButton();
        makeRoom();
    });
    m_fetchPause.setSingleShot(true);
    m_fetchPause.callOnTimeout(this, &EmergencyDialog::fetchRequest);
    showRequest(request);
    m_text->setFocus();
    connect(&m_session, &Session::refreshDue, this, [this, request](const ReceivedEvents &events) {
        if (mayChangeRequest(events, request))
            fetchRequest();
    });
    fetchRequest();
}

void EmergencyDialog::showRequest(const api::AccessRequest &request)
{
    m_brief->setRequest(request);
    if (!m_isReview)
        m_order->follow(request);
    if (m_isReview)
        m_effect->showMessage(
            Tone::Info, tr("%1\nThis closes the review for all approvers. Nothing will be undone.")
                            .arg(oneLine(api::emergencyText(request.emergency.value()))));
    else if (request.isProduction())
        m_effect->showMessage(Tone::Production,
                              tr("Production. %1").arg(emergencyApprovalEffect(request)));
    else
        m_effect->showMessage(Tone::Warning, emergencyApprovalEffect(request));
    sendButton().setAccessibleDescription(m_effect->text());
    if (awaitsKeys(request))
        m_fetchPause.start(keysPause);
}

void EmergencyDialog::fetchRequest()
{
    m_session.requests().get(m_request.id, m_fetchCall,
                             [this](const auto &response) { take(response); });
}

void EmergencyDialog::take(const client::ApiResult<api::AccessRequest> &response)
{
    if (response) {
        const QString before = m_effect->text();
        const api::AccessRequest earlier = std::exchange(m_request, *response);
        showRequest(m_request);
        QWidget *changed = m_brief->changedPart(earlier, m_request);
        if (changed || m_effect->text() != before) {
            makeRoom();
            bringIntoView(changed ? *changed : *m_effect);
        }
        if (std::exchange(m_awaitsRequest, false))
            clearProblem();
        offerButton();
    } else if (m_awaitsRequest) {
        showProblem(tr("You can approve once the request has loaded. %1")
                        .arg(problemText(response.error())));
        if (response.error().isTransient())
            m_fetchPause.start(keysPause);
    }
}

bool EmergencyDialog::isReady() const
{
    return !m_awaitsRequest;
}

void EmergencyDialog::send()
{
    const QString text = m_text->toPlainText().trimmed();
    if (text.isEmpty())
        return showFault(m_pointer, m_isReview ? tr("Describe what you found.")
                                               : tr("Explain why this cannot wait."));
    QObject *context = call().start();
    if (m_isReview)
        return m_session.requests().closeReview(m_request.id, text, key().text(), context,
                                                closing<api::AccessRequest>());
    const auto done = call().ending<api::AccessRequest>(
        [this](const client::ApiResult<api::AccessRequest> &response) {
            if (response) {
                Q_EMIT approved(*response);
                return accept();
            }
            if (!isStaleApproval(response.error()))
                return fail(response.error());
            showProblem(staleApprovalText(response.error()));
            fetchRequest();
        });
    // Copy what the user has seen now, because the request can be reloaded while the keychain waits
    // for the user.
    const client::EmergencyVote seen{.reason = text,
                                     .seenWarnings = m_request.warnings,
                                     .seenComments = client::colleagueCommentIds(m_request)};
    m_order->sign(context, done, [this, seen, context, done](const QString &signature) {
        client::EmergencyVote vote = seen;
        vote.signature = signature;
        m_session.requests().approveInEmergency(m_request.id, vote, key().text(), context, done);
    });
}

} // namespace sb::console

#include "moc_emergency_dialog.cpp"
