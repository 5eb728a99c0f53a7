// Base of dialogs that create a secret which the server returns only once. The dialog closes only
// after the user has confirmed that the secret is stored.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/session.h"
#include "console/widgets/secret_reveal.h"

#include <QCheckBox>

namespace sb::console {

class OnceDialog : public FormDialog
{
    Q_OBJECT

public:
    [[nodiscard]] SecretReveal &secret() { return *m_secret; }

    void reject() override;

protected:
    /// `session` outlives this.
    OnceDialog(Session &session, const QString &title, const QString &sendText, QWidget *parent);

    [[nodiscard]] Session &session() { return m_session; }

    /// Replaces the form with the secret. `what` describes its use. If the window was locked since
    /// the call, the secret is cleared immediately.
    void showSecret(const QString &name, const QString &what, core::SecretBytes secret);
    void done(int result) override;

    /// Replaces the texts that speak of “this secret”. `stored` is the text of the check box.
    void setWarning(const QString &warning, const QString &stored);

    /// Adds a widget below the secret, with which the user can store or use it.
    void addTool(QWidget *tool);

    /// Allows closing, because the secret has been stored in a file.
    void setStored() { m_stored->setChecked(true); }

    [[nodiscard]] bool isShowing() const { return m_isShowing; }

private:
    Session &m_session;
    QWidget *m_result;
    Banner *m_warning;
    QVBoxLayout *m_tools;
    QLabel *m_what;
    SecretReveal *m_secret;
    QCheckBox *m_stored;
    bool m_isShowing = false;
};

} // namespace sb::console
