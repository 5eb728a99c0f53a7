#include "console/agents/agent_secret_dialog.h"

#include "console/style/text_style.h"

#include <QComboBox>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

class ReplaceSecretDialog final : public AgentSecretDialog
{
public:
    ReplaceSecretDialog(Session &session, const api::Agent &agent, QWidget *parent)
        : AgentSecretDialog(session, tr("Replace the secret for “%1”").arg(oneLine(agent.name)),
                            tr("&Replace secret"), parent),
          m_agent(agent), m_grace(new QComboBox(this))
    {
        setObjectName(u"replaceSecretDialog"_s);
        m_grace->setObjectName(u"grace_seconds"_s);
        m_grace->addItem(tr("In 1 hour"), 3600);
        m_grace->addItem(tr("In 1 day"), 24 * 3600);
        m_grace->addItem(tr("Immediately"), 0);
        addField(u"/grace_seconds"_s, tr("Old secret &expires"), m_grace,
                 tr("Choose “Immediately” if someone else may know the old secret."));
        auto *effect = new Banner(this);
        effect->showMessage(Tone::Info,
                            tr("Once the old secret expires, the agent will not receive jobs until "
                               "you install the new secret on its machine."));
        addBelowForm(*effect);
    }

protected:
    void send() override
    {
        session().agents().rotate(
            m_agent.id, std::chrono::seconds(m_grace->currentData().toInt()), key().text(), call(),
            [this](auto response) {
                if (!response)
                    return fail(response.error());
                showResult(
                    {.heading = tr("Install the new secret for “%1”").arg(oneLine(m_agent.name)),
                     .subheading = tr("Follow these steps on the agent's machine. The secret will "
                                      "not be shown again."),
                     .afterLock = tr("The secret can no longer be shown. If you did not save it, "
                                     "replace it again.")});
                SecretReveal &file = addIdentity(m_agent.id, m_agent.name, *response);
                addStep(Sentence(tr("Make sure agent.env contains this line"))
                            .addItem(tr("Remove SB_AGENT_ID, SB_AGENT_SECRET and "
                                        "SB_AGENT_SECRET_FILE, or the agent will ignore the file."),
                                     Emphasis::Muted),
                        u"SB_IDENTITY_FILE=/etc/secret-broker/identity.json"_s);
                addStep(
                    Sentence(tr("Restart the agent"))
                        .addItem(tr("identity.json must be owned by the secret-broker-agent user."),
                                 Emphasis::Muted),
                    u"systemctl restart sb-agent"_s);
                offerAlone(file, tr("secret"), u"SB_AGENT_SECRET"_s, *response);
            });
    }

private:
    api::Agent m_agent;
    QComboBox *m_grace;
};

} // namespace

SecretReveal &AgentSecretDialog::addFile(const QString &name, const QString &cover,
                                         core::SecretBytes content,
                                         std::chrono::milliseconds copyTime)
{
    const auto kind = content.isEmpty() ? OnceItem::Kind::Plain : OnceItem::Kind::File;
    return addItem(
        {.kind = kind,
         .name = name,
         .title = Sentence(tr("Save as ")).add(u"/etc/secret-broker/"_s + name, Emphasis::Mono),
         .cover = cover,
         .copyTime = copyTime},
        std::move(content));
}

SecretReveal &AgentSecretDialog::addIdentity(const QUuid &id, const QString &name,
                                             const core::SecretBytes &secret)
{
    QByteArray dots = secretDots.toByteArray();
    return addFile(u"identity.json"_s,
                   core::toText(client::agentIdentity(id, name, core::SecretBytes::takeFrom(dots))),
                   client::agentIdentity(id, name, secret));
}

void AgentSecretDialog::addStep(const Sentence &title, const QString &text)
{
    addItem({.kind = OnceItem::Kind::Plain, .name = title.text, .title = title, .cover = text});
}

void AgentSecretDialog::offerAlone(SecretReveal &file, const QString &name, const QString &variable,
                                   const core::SecretBytes &secret)
{
    // Locking the console may have wiped the file already.
    if (!file.hasValue())
        return;
    const QString text = tr("Just the %1").arg(name);
    const QString purpose = tr("For %1, %1_FILE or Kubernetes").arg(variable);
    auto *row = new SecretReveal({.kind = OnceItem::Kind::File,
                                  .name = name,
                                  .title = Sentence(text).addItem(purpose, Emphasis::Muted),
                                  .cover = QString::fromUtf8(secretDots),
                                  .copyTime = file.item().copyTime,
                                  .isExcerpt = true},
                                 this);
    row->setObjectName(u"bareSecret"_s);
    QByteArray bytes = core::viewOf(secret).toByteArray();
    row->setValue(core::SecretBytes::takeFrom(bytes));
    addItem(*row);
    row->hide();
    connect(row, &SecretReveal::kept, &file, [&file] {
        if (file.isUntouched())
            file.markAsKept(tr("kept"));
    });
    const auto showRow = [this, row] {
        row->show();
        makeRoom();
        row->findChild<QPushButton *>(u"copy"_s)->setFocus();
    };
    auto *link = new ActionButton(this);
    addToFooter(*link);
    link->setAction({.name = u"showBareSecret"_s, .text = text, .run = showRow, .what = purpose},
                    purpose);
    connect(row, &SecretReveal::forgotten, link, &QWidget::hide);
}

QDialog *replaceAgentSecret(Session &session, const api::Agent &agent, QWidget *parent)
{
    return new ReplaceSecretDialog(session, agent, parent);
}

} // namespace sb::console
