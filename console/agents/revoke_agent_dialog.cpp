#include "console/agents/revoke_agent_dialog.h"

#include "console/style/text_style.h"
#include "shared/core/wording.h"

namespace sb::console {

using namespace Qt::StringLiterals;

RevokeAgentDialog::RevokeAgentDialog(Session &session, const api::Agent &agent,
                                     const QStringList &soleStores, QWidget *parent)
    : FormDialog(tr("Revoke agent “%1”?").arg(oneLine(agent.name)), tr("&Revoke agent"),
                 Enter::DoesNothing, parent),
      m_session(session), m_agent(agent), m_name(new QLineEdit(this)), m_reason(new QLineEdit(this))
{
    setObjectName(u"revokeAgentDialog"_s);
    m_name->setObjectName(u"name"_s);
    m_reason->setObjectName(u"reason"_s);
    addRow(tr("&Name"), m_name, tr("Enter the agent's name to confirm."));
    addRow(tr("Re&ason"), m_reason, tr("Optional. Recorded in the audit trail."));
    QStringList effect;
    if (!soleStores.isEmpty())
        effect.append(tr("This is the only agent for %1. No requests will be executed there until "
                         "you add another agent.")
                          .arg(core::enumeration(soleStores)));
    effect.append(tr("The agent will never be able to connect again."));
    if (agent.claimedJobs > 0)
        effect.append(tr("%1 to the queue.")
                          .arg(counted(agent.claimedJobs, tr("job will be returned"),
                                       tr("jobs will be returned"))));
    addEffect(Tone::Bad, effect.join(u' '));
    setTone(sendButton(), u"danger"_s);
    sendButton().setEnabled(false);
    connect(m_name, &QLineEdit::textChanged, this,
            [this](const QString &typed) { sendButton().setEnabled(typed == m_agent.name); });
    m_name->setFocus();
}

void RevokeAgentDialog::send()
{
    QObject *context = call().start();
    m_session.agents().revoke(m_agent.id, m_reason->text().trimmed(), context, closing<void>());
}

} // namespace sb::console

#include "moc_revoke_agent_dialog.cpp"
