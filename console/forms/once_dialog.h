// Base of dialogs that show what the server returns only once. “Done” asks first if something was
// neither copied nor saved.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/parts/secret_reveal.h"
#include "console/session/session.h"

namespace sb::console {

class OnceDialog : public FormDialog
{
    Q_OBJECT

public:
    void reject() override;

protected:
    struct Texts
    {
        QString heading = {};
        QString subheading = {};
        /// Follows “The console was locked.” Says what is gone, and what to do.
        QString afterLock = {};
    };

    /// `session` outlives this.
    OnceDialog(Session &session, const QString &title, const QString &sendText, QWidget *parent);

    [[nodiscard]] Session &session() { return m_session; }

    /// Replaces the form with the rows that are added next.
    void showResult(const Texts &texts);
    /// If the console was locked since the call, the secret is wiped at once. Steps get numbers.
    SecretReveal &addItem(OnceItem item, core::SecretBytes secret = {});
    void addItem(SecretReveal &row);
    /// Adds a widget below the rows.
    void addTool(QWidget *tool);

    [[nodiscard]] bool isShowing() const { return m_isShowing; }

    /// Returns the names of all that closing would lose.
    [[nodiscard]] QStringList untouched() const;
    /// Shows the reason to stay, with a button that closes the dialog.
    void askBeforeClosing(const QString &reason);

    /// Returns a sentence for the footer.
    [[nodiscard]] virtual QString status() const { return {}; }

    void showStatus();

    void done(int result) override;
    /// Esc hides the secrets first, and closes the dialog only if none is shown.
    void keyPressEvent(QKeyEvent *event) override;

private:
    Session &m_session;
    QWidget *m_result;
    QFrame *m_card;
    QVBoxLayout *m_steps;
    QVBoxLayout *m_tools;
    LineLabel *m_status;
    std::vector<SecretReveal *> m_rows;
    QString m_afterLock;
    bool m_isShowing = false;
    bool m_hasCopied = false;
};

} // namespace sb::console
