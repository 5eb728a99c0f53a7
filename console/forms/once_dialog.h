// Base class for dialogs that show secrets that the server returns only once. “Done” asks for
// confirmation if one of them was neither copied nor saved.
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
        /// Shown after “The console was locked.” Explains what was lost and what to do.
        QString afterLock = {};
    };

    /// `session` must outlive the dialog.
    OnceDialog(Session &session, const QString &title, const QString &sendText, QWidget *parent);

    [[nodiscard]] Session &session() { return m_session; }

    /// Replaces the form with the rows that are added next.
    void showResult(const Texts &texts);
    /// Adds a row to the result, and numbers it if it's a step. If the console was locked during
    /// the call, the secret is wiped immediately.
    SecretReveal &addItem(OnceItem item, core::SecretBytes secret = {});
    void addItem(SecretReveal &row);
    /// Adds a widget below the rows.
    void addTool(QWidget *tool);

    [[nodiscard]] bool isShowing() const { return m_isShowing; }

    /// Returns the names of the items that would be lost on closing, because they were neither
    /// copied nor saved.
    [[nodiscard]] QStringList untouched() const;
    /// Shows `reason` as a warning, with a button that closes the dialog anyway.
    void askBeforeClosing(const QString &reason);

    /// Returns a sentence for the footer.
    [[nodiscard]] virtual QString status() const { return {}; }

    void showStatus();

    void done(int result) override;
    /// Esc hides any visible secrets. If none are visible, it closes the dialog.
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
