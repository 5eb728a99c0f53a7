// Base class for dialogs that end by listing the steps to take on an agent's machine.
#pragma once

#include "console/forms/once_dialog.h"
#include "shared/api/agent.h"

namespace sb::console {

class AgentSecretDialog : public OnceDialog
{
protected:
    using OnceDialog::OnceDialog;

    /// Adds a step for saving a file in the agent's configuration directory. `cover` is the file's
    /// text with any secrets masked. Pass `content` only if the file contains a secret.
    SecretReveal &addFile(const QString &name, const QString &cover, core::SecretBytes content = {},
                          std::chrono::milliseconds copyTime = {});
    SecretReveal &addIdentity(const QUuid &id, const QString &name,
                              const core::SecretBytes &secret);
    void addStep(const Sentence &title, const QString &text);
    /// Adds a footer link that shows an extra row with just the secret from `file`. Call this last.
    void offerAlone(SecretReveal &file, const QString &name, const QString &variable,
                    const core::SecretBytes &secret);
};

[[nodiscard]] QDialog *replaceAgentSecret(Session &session, const api::Agent &agent,
                                          QWidget *parent = nullptr);

} // namespace sb::console
