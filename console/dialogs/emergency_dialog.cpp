#include "console/dialogs/emergency_dialog.h"

#include "console/look/moment_text.h"
#include "console/look/text_style.h"
#include "console/models/decision_text.h"
#include "console/models/request_columns.h"
#include "console/widgets/fact_list.h"
#include "shared/api/access_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

EmergencyDialog::EmergencyDialog(Session &session, const api::AccessRequest &request,
                                 QWidget *parent)
    : FormDialog(request.emergency ? tr("Close the review of this emergency?")
                                   : tr("Approve in an emergency?"),
                 request.emergency ? tr("Close re&view") : tr("&Approve without votes"),
                 Enter::DoesNothing, parent),
      m_session(session), m_requestId(request.id), m_isReview(request.emergency.has_value()),
      m_pointer(m_isReview ? u"/comment"_s : u"/reason"_s), m_text(new QPlainTextEdit(this))
{
    setObjectName(u"emergencyDialog"_s);
    auto *facts = new FactList(this);
    facts->show(
        {{tr("Action"), actionText(request)},
         {tr("Access"), api::accessText(request, currentTime())},
         {tr("Secret"), request.effectiveRef, true},
         {tr("Keys"), keysText(request), true},
         {tr("Values from others"),
          api::askedValueLines(request.askedValues, request.isPending()).join(u'\n')},
         {tr("Environment"), request.environment.value_or(QString()) +
                                 (request.isProduction() ? tr(" (production)") : QString())},
         {tr("Requester"), requesterText(request)},
         {tr("Emergency"), m_isReview ? api::emergencyText(*request.emergency) : QString()}});
    form().addRow(facts);
    m_text->setObjectName(u"text"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    addField(m_pointer, m_isReview ? tr("&Comment") : tr("&Reason"), m_text,
             tr("Everyone who can see the request reads it. Do not put a value here."));
    auto *effect = new Banner(this);
    effect->setObjectName(u"effect"_s);
    addBelowForm(*effect);
    if (m_isReview)
        effect->show(Tone::Info, tr("The review ends for all approvers. Nothing is undone."));
    else
        effect->show(
            Tone::Warning,
            tr("%1 All approvers are told, and one of them must review what you have done.")
                .arg(executionText(request)));
    setMinimumWidth(560);
    m_text->setFocus();
}

void EmergencyDialog::send()
{
    const QString text = m_text->toPlainText().trimmed();
    if (text.isEmpty())
        return showFault(m_pointer, m_isReview ? tr("Enter what you have found.")
                                               : tr("Enter why this cannot wait."));
    QObject *context = call().start();
    const client::RequestApi &requests = m_session.requests();
    (m_isReview ? requests.closeReview : requests.approveInEmergency)(
        m_requestId, text, key().text(), context, closing<api::AccessRequest>());
}

} // namespace sb::console

#include "moc_emergency_dialog.cpp"
