// Base of the forms that create requests: their reason, their notes, and the wait for locks.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/locks/request_sender.h"

#include <QPlainTextEdit>

namespace sb::console {

class RequestForm : public FormDialog
{
    Q_OBJECT

protected:
    /// `session` must outlive the form.
    RequestForm(Session &session, const QString &title, const QString &sendText, QWidget *parent);

    [[nodiscard]] RequestSender &requestSender() { return m_sender; }

    /// Shows the name of the secret in place of the `%1` in `heading`, and its store below.
    void nameSecret(const QString &heading, const api::SecretDetails &secret);
    void addReason();

    [[nodiscard]] QPlainTextEdit &reasonField() const { return *m_reason; }

    [[nodiscard]] QString reason() const { return m_reason->toPlainText().trimmed(); }

    /// Says what the rule wants to read in the reason.
    void showReasonHint(const QString &hint);
    /// Adds a hidden note above the buttons.
    [[nodiscard]] Banner *addNote(const QString &name);
    /// Shows `summary` in bold, followed by the sentences. Any of them may be empty.
    static void showEffectIn(Banner &note, bool isProduction, const QString &summary,
                             const QStringList &sentences, const QString &details = {});
    /// Says whether the secret is locked, before a value is typed. `ifLocked` is a further
    /// sentence.
    void showLockIn(Banner &note, const client::RequestDraft &secret,
                    const lock::Secrets &typed = {}, const QString &ifLocked = {});

    /// Shows that for all secrets of the form, after the server has told of locks.
    virtual void showLocks() {}

    /// True if a secret may be locked without this form knowing it. It then asks the server, and
    /// calls `again`, unless `noteEdit` was called meanwhile.
    [[nodiscard]] bool waitsForLocks(const std::vector<client::RequestDraft> &secrets,
                                     const std::function<void()> &again);

    void noteEdit() { m_isEdited = true; }

private:
    RequestSender m_sender;
    QPlainTextEdit *m_reason = new QPlainTextEdit(this);
    QLabel *m_hint;
    bool m_isEdited = false;
};

} // namespace sb::console
