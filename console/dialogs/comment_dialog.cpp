#include "console/dialogs/comment_dialog.h"

#include "console/look/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

CommentDialog::CommentDialog(Session &session, const api::AccessRequest &request, QWidget *parent)
    : FormDialog(tr("Comment on this request"), tr("&Add comment"), Enter::DoesNothing, parent),
      m_session(session), m_requestId(request.id), m_text(new QPlainTextEdit(this))
{
    setObjectName(u"commentDialog"_s);
    m_text->setObjectName(u"text"_s);
    m_text->setTabChangesFocus(true);
    m_text->setFixedHeight(fontMetrics().height() * 5 + spacing::two);
    addField(u"/text"_s, tr("&Comment"), m_text,
             tr("This is no vote. Everyone who can see the request reads it, and it cannot be "
                "removed. Do not put a value here."));
    sendButton().setToolTip(tr("Ctrl+Enter from the comment"));
    setMinimumWidth(560);
    m_text->setFocus();
}

void CommentDialog::send()
{
    const QString text = m_text->toPlainText().trimmed();
    if (text.isEmpty())
        return showFault(u"/text"_s, tr("Enter a comment."));
    QObject *context = call().start();
    m_session.requests().comment(m_requestId, text, key().text(), context, closing<api::Comment>());
}

} // namespace sb::console

#include "moc_comment_dialog.cpp"
