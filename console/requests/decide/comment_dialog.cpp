#include "console/requests/decide/comment_dialog.h"

#include "console/style/text_style.h"

#include <algorithm>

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
    const bool hasColleague = request.requesterId == session.user().id &&
                              !std::ranges::all_of(request.askedValues, &api::AskedValue::isByLink);
    addField(u"/text"_s, tr("&Comment"), m_text);
    m_text->setAccessibleDescription(tr("Comments can't be edited. Don't include secrets."));
    addBesideLabel(*m_text, {makeLabel(TextRole::Muted, m_text->accessibleDescription(), this)});
    QString effect = tr("Commenting does not approve the request. Your comment is visible to "
                        "anyone who can see this request.");
    if (hasColleague)
        effect +=
            u' ' +
            tr("Colleagues who were asked for a value can also see it if they have commented.");
    addEffect(Tone::Info, effect);
    sendButton().setToolTip(tr("Or press Ctrl+Enter in the comment field"));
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
