#include "console/agents/agent_secret_dialog.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "shared/core/private_file.h"

#include <QComboBox>
#include <QFileDialog>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

class ReplaceSecretDialog final : public AgentSecretDialog
{
public:
    ReplaceSecretDialog(Session &session, const api::Agent &agent, QWidget *parent)
        : AgentSecretDialog(session, tr("Replace the secret of “%1”").arg(oneLine(agent.name)),
                            tr("&Replace secret"), parent),
          m_agent(agent), m_grace(new QComboBox(this))
    {
        setObjectName(u"replaceSecretDialog"_s);
        m_grace->setObjectName(u"grace_seconds"_s);
        m_grace->addItem(tr("In 1 hour"), 3600);
        m_grace->addItem(tr("In 1 day"), 24 * 3600);
        m_grace->addItem(tr("At once"), 0);
        addField(u"/grace_seconds"_s, tr("The old secret &ends"), m_grace,
                 tr("Choose “At once” if somebody else may know the old secret."));
        auto *effect = new Banner(this);
        effect->show(Tone::Info, tr("When the old secret ends, the agent gets no jobs until you "
                                    "install the new secret on its machine."));
        addBelowForm(*effect);
        addTool(&identityButton());
    }

protected:
    void send() override
    {
        session().agents().rotate(
            m_agent.id, std::chrono::seconds(m_grace->currentData().toInt()), key().text(), call(),
            [this](auto answer) {
                if (!answer)
                    return fail(answer.error());
                setHeading(tr("Secret replaced"));
                showAgentSecret(
                    m_agent.id, m_agent.name,
                    tr("Install the identity file on the agent's machine, and restart the agent."),
                    std::move(*answer));
            });
    }

private:
    api::Agent m_agent;
    QComboBox *m_grace;
};

} // namespace

AgentSecretDialog::AgentSecretDialog(Session &session, const QString &title,
                                     const QString &sendText, QWidget *parent)
    : OnceDialog(session, title, sendText, parent),
      m_save(new QPushButton(icon(u"save"_s), tr("Save &identity file…"), this))
{
    m_save->setObjectName(u"saveIdentity"_s);
    m_save->setAutoDefault(false);
    m_save->setToolTip(tr("File with ID and secret for the agent. Only you can read it"));
    connect(m_save, &QPushButton::clicked, this, &AgentSecretDialog::saveIdentity);
}

void AgentSecretDialog::showAgentSecret(const QUuid &id, const QString &name, const QString &what,
                                        core::SecretBytes secret)
{
    m_id = id;
    m_name = name;
    showSecret(tr("Secret of “%1”").arg(oneLine(name)), what, std::move(secret));
}

void AgentSecretDialog::saveIdentity()
{
    // The secret view owns the file dialog, which closes when the secret is cleared.
    auto *dialog = new QFileDialog(&secret(), tr("Save identity file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->selectFile(u"identity.json"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        if (secret().lines().value().isEmpty())
            return;
        const core::SecretBytes json =
            client::agentIdentity(m_id, m_name, secret().lines().value());
        const std::string_view bytes = json.view();
        const auto written = core::writePrivateFile(
            path, QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
        if (!written)
            return showProblem(tr("The file was not saved: %1").arg(written.error().message));
        clearProblem();
        setStored();
    });
    dialog->open();
}

QDialog *replaceAgentSecret(Session &session, const api::Agent &agent, QWidget *parent)
{
    return new ReplaceSecretDialog(session, agent, parent);
}

} // namespace sb::console
