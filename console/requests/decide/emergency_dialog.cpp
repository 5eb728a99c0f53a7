#include "console/requests/decide/emergency_dialog.h"

#include "console/requests/decision_text.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/texts/key_text.h"

#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;

EmergencyDialog::EmergencyDialog(Session &session, const api::AccessRequest &request,
                                 QWidget *parent, const NameOf &projectName)
    : FormDialog(request.emergency ? tr("Close the review of this emergency?")
                                   : tr("Approve in an emergency?"),
                 request.emergency ? tr("Close re&view") : tr("&Approve without votes"),
                 Enter::DoesNothing, parent),
      m_session(session), m_requestId(request.id), m_isReview(request.emergency.has_value()),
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
    addField(m_pointer, m_isReview ? tr("&Comment") : tr("&Reason"), m_text,
             tr("Everyone who can see the request reads it. Do not put a value here."));
    m_lookPause.setSingleShot(true);
    m_lookPause.callOnTimeout(this, &EmergencyDialog::look);
    showRequest(request);
    m_text->setFocus();
    sendButton().setEnabled(!m_awaitsRequest);
    connect(&m_session, &Session::refreshDue, this, [this, request](const HeardEvents &events) {
        if (mayChangeRequest(events, request))
            look();
    });
    look();
}

void EmergencyDialog::showRequest(const api::AccessRequest &request)
{
    m_brief->show(request);
    if (!m_isReview)
        m_order->follow(request);
    if (m_isReview)
        m_effect->show(Tone::Info,
                       tr("%1\nThe review ends for all approvers. Nothing is undone.")
                           .arg(oneLine(api::emergencyText(request.emergency.value()))));
    else if (request.isProduction())
        m_effect->show(Tone::Production,
                       tr("Production. %1").arg(emergencyApprovalEffect(request)));
    else
        m_effect->show(Tone::Warning, emergencyApprovalEffect(request));
    sendButton().setAccessibleDescription(m_effect->text());
    if (awaitsKeys(request))
        m_lookPause.start(keysPause);
}

void EmergencyDialog::look()
{
    m_session.requests().get(m_requestId, m_look, [this](const auto &answer) { take(answer); });
}

void EmergencyDialog::take(const client::ApiResult<api::AccessRequest> &answer)
{
    if (answer) {
        showRequest(*answer);
        if (std::exchange(m_awaitsRequest, false)) {
            clearProblem();
            sendButton().setEnabled(true);
        }
    } else if (m_awaitsRequest) {
        showProblem(tr("You can approve when the request has been loaded. %1")
                        .arg(problemText(answer.error())));
        if (answer.error().isTransient())
            m_lookPause.start(keysPause);
    }
}

void EmergencyDialog::send()
{
    const QString text = m_text->toPlainText().trimmed();
    if (text.isEmpty())
        return showFault(m_pointer, m_isReview ? tr("Enter what you have found.")
                                               : tr("Enter why this cannot wait."));
    QObject *context = call().start();
    const auto done = closing<api::AccessRequest>();
    if (m_isReview)
        return m_session.requests().closeReview(m_requestId, text, key().text(), context, done);
    m_order->sign(context, done, [this, text, context, done](const QString &signature) {
        const client::RequestApi &requests = m_session.requests();
        if (signature.isEmpty())
            requests.approveInEmergency(m_requestId, text, key().text(), context, done);
        else
            requests.signInEmergency(m_requestId, text, signature, key().text(), context, done);
    });
}

} // namespace sb::console

#include "moc_emergency_dialog.cpp"
