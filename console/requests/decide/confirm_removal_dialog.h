// A dialog in which the user manually confirms that temporary database users have been removed.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/session.h"

#include <QListWidget>
#include <QPlainTextEdit>

namespace sb::console {

class ConfirmRemovalDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    ConfirmRemovalDialog(Session &session, const api::AccessRequest &request,
                         QWidget *parent = nullptr);

protected:
    void send() override;

private:
    Session &m_session;
    QUuid m_requestId;
    QListWidget *m_users;
    QPlainTextEdit *m_reason;
};

} // namespace sb::console
