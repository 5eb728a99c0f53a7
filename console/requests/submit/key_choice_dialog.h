// Lets the user tick some of the keys of a secret.
#pragma once

#include "console/forms/form_dialog.h"

#include <QListWidget>

namespace sb::console {

class KeyChoiceDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `outcome` says what happens to the chosen keys. The dialog deletes itself when it closes.
    KeyChoiceDialog(const QString &title, const QString &outcome, const QStringList &keys,
                    QWidget *parent);

    /// Each must be one of its keys.
    void tick(const QStringList &keys);

Q_SIGNALS:
    /// Emitted after the dialog has closed, with at least one key.
    void chosen(const QStringList &keys);

protected:
    void send() override;

private:
    QStringList m_keys;
    QListWidget *m_list;
};

} // namespace sb::console
