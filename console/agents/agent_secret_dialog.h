// Dialogs that end with the steps for an agent's machine.
#pragma once

#include "console/forms/once_dialog.h"
#include "shared/api/agent.h"

namespace sb::console {

class AgentSecretDialog : public OnceDialog
{
protected:
    using OnceDialog::OnceDialog;

    /// Adds the step that saves a file in the agent's folder. `cover` is its text without secrets.
    /// Only a file with a secret has `content`.
    SecretReveal &addFile(const QString &name, const QString &cover, core::SecretBytes content = {},
                          std::chrono::milliseconds copyTime = {});
    SecretReveal &addIdentity(const QUuid &id, const QString &name,
                              const core::SecretBytes &secret);
    void addStep(const Sentence &title, const QString &text);
    /// Adds a link to the footer, which shows a row with only the secret of `file`. Call it last.
    void offerAlone(SecretReveal &file, const QString &name, const QString &variable,
                    const core::SecretBytes &secret);
};

[[nodiscard]] QDialog *replaceAgentSecret(Session &session, const api::Agent &agent,
                                          QWidget *parent = nullptr);

} // namespace sb::console
