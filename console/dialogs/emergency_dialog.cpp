#include "console/dialogs/emergency_dialog.h"

#include "console/dialogs/facts_to_decide.h"
#include "console/look/text_style.h"
#include "console/models/decision_text.h"
#include "console/widgets/fact_area.h"

namespace sb::console {

using namespace Qt::StringLiterals;

EmergencyDialog::EmergencyDialog(Session &session, const api::AccessRequest &request,
                                 QWidget *parent, const NameOf &projectName)
    : FormDialog(request.emergency ? tr("Close the review of this emergency?")
                                   : tr("Approve in an emergency?"),
                 request.emergency ? tr("Close re&view") : tr("&Approve without votes"),
                 Enter::DoesNothing, parent),
      m_session(session), m_requestId(request.id), m_isReview(request.emergency.has_value()),
      m_pointer(m_isReview ? u"/comment"_s : u"/reason"_s), m_text(new QPlainTextEdit(this))
{
    setObjectName(u"emergencyDialog"_s);
    std::vector<Fact> facts = factsToDecide(request, projectName);
    if (m_isReview)
        facts.insert(facts.begin(), {tr("Emergency"), api::emergencyText(*request.emergency)});
    auto *area = new FactArea(tr("Request"), this);
    area->facts().show(facts);
    column().insertWidget(1, area, 1);
    m_text->setObjectName(u"text"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    addField(m_pointer, m_isReview ? tr("&Comment") : tr("&Reason"), m_text,
             tr("Everyone who can see the request reads it. Do not put a value here."));
    auto *effect = new Banner(this);
    effect->setObjectName(u"effect"_s);
    column().insertWidget(2, effect);
    if (m_isReview)
        effect->show(Tone::Info, tr("The review ends for all approvers. Nothing is undone."));
    else
        effect->show(
            request.isProduction() ? Tone::Production : Tone::Warning,
            tr("%1 All approvers are told, and one of them must review what you have done.")
                .arg((request.isProduction() ? tr("Production. ") : QString()) +
                     executionText(request)));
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
