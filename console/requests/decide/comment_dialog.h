// A dialog for adding a comment, such as a question or a reply, to a request.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/session.h"

#include <QPlainTextEdit>

namespace sb::console {

class CommentDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    CommentDialog(Session &session, const api::AccessRequest &request, QWidget *parent = nullptr);

protected:
    void send() override;

private:
    Session &m_session;
    QUuid m_requestId;
    QPlainTextEdit *m_text;
};

} // namespace sb::console
