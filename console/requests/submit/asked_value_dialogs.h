// Dialogs for values that a requester asks someone else to enter.
#pragma once

#include "console/forms/once_dialog.h"
#include "console/forms/password_field.h"
#include "console/widgets/fact_list.h"
#include "shared/lock/plain_values.h"

#include <QComboBox>
#include <QPlainTextEdit>

namespace sb::console {

/// A dialog that creates a link for entering the value of one of `keys`. The link is shown only
/// once.
class ValueLinkDialog final : public OnceDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    ValueLinkDialog(Session &session, const QUuid &requestId, const QStringList &keys,
                    QWidget *parent = nullptr);

protected:
    void send() override;

private:
    QUuid m_requestId;
    QComboBox *m_key;
};

/// Lets a colleague reject a request that asks them for a value.
class DeclineValueDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    DeclineValueDialog(Session &session, const api::WantedValue &wanted, QWidget *parent = nullptr);

protected:
    void send() override;

private:
    Session &m_session;
    QUuid m_requestId;
    QPlainTextEdit *m_reason;
};

/// Lets a colleague enter one of the values that they have been asked for.
class EnterValueDialog final : public FormDialog, public SecretHolder
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. `wanted` is not empty.
    EnterValueDialog(Session &session, std::vector<api::WantedValue> wanted,
                     QWidget *parent = nullptr);

    void forget() override;

protected:
    void send() override;
    void done(int result) override;

private:
    [[nodiscard]] const api::WantedValue &chosen() const;
    [[nodiscard]] core::SecretBytes value() const;
    void showChosen();
    void showHints();
    void chooseFile();
    void decline();
    void sendTo(const lock::Secrets &confirmed);

    Session &m_session;
    std::vector<api::WantedValue> m_wanted;
    QComboBox *m_choice;
    FactList *m_facts;
    PasswordField *m_typed;
    QLabel *m_hints;
    /// The value loaded from a file. It's used as long as nothing is typed.
    core::SecretBytes m_loaded;
};

} // namespace sb::console
