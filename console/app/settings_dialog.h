// Settings of the console that do not depend on the server.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/profile_store.h"

#include <QComboBox>
#include <QSpinBox>

namespace sb::console {

class SettingsDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `store` must outlive the dialog. If `hasTray` is true, the dialog offers to keep the program
    /// running after its window is closed.
    SettingsDialog(ProfileStore &store, bool hasTray, QWidget *parent = nullptr);

protected:
    void send() override;

private:
    ProfileStore &m_store;
    QSpinBox *m_idle;
    QSpinBox *m_clipboard;
    QComboBox *m_closing = nullptr;
};

} // namespace sb::console
