#include "console/requests/request_comments.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/line_label.h"
#include "console/widgets/text_block.h"
#include "shared/core/person_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

RequestComments::RequestComments(Session &session, QWidget *parent)
    : QWidget(parent), m_session(session),
      m_heading(makeLabel(TextRole::Section, tr("Comments"), this)), m_column(new QVBoxLayout(this))
{
    setObjectName(u"comments"_s);
    m_column->setContentsMargins(0, spacing::one, 0, 0);
    m_column->setSpacing(spacing::half);
    m_heading->setWordWrap(true);
    m_column->addWidget(m_heading);
    hide();
}

void RequestComments::follow(const api::AccessRequest &request)
{
    if (std::exchange(m_requestId, request.id) != request.id) {
        m_call.cancel();
        m_texts.clear();
        qDeleteAll(std::exchange(m_parts, {}));
        m_expected = 0;
        hide();
    }
    // Comments never change or go.
    if (request.commentCount <= m_expected)
        return;
    m_expected = request.commentCount;
    QObject *context = m_call.start();
    m_session.requests().comments(
        m_requestId, context,
        m_call.ending<client::Page<api::Comment>>(
            [this](const client::ApiResult<client::Page<api::Comment>> &answer) {
                show();
                m_heading->setText(
                    answer
                        ? tr("Comments")
                        : tr("The comments did not arrive. %1").arg(problemText(answer.error())));
                if (!answer) {
                    m_expected = 0;
                    return;
                }
                for (const api::Comment &comment : answer->items)
                    add(comment);
                Q_EMIT arrived();
            }));
}

void RequestComments::add(const api::Comment &comment)
{
    if (m_texts.contains(comment.id))
        return;
    m_texts.insert(comment.id, comment.text);
    const QString author = oneLine(core::personText(comment.authorName, comment.authorEmail));
    auto *from = new LineLabel(this);
    applyRole(*from, TextRole::Muted);
    from->setText(u"%1, %2"_s.arg(author, exactText(comment.createdAt)));
    auto *text = new TextBlock(tr("Comment of %1").arg(author), this);
    text->show(comment.text, true);
    for (QWidget *part : std::initializer_list<QWidget *>{from, text}) {
        m_column->addWidget(part);
        m_parts.push_back(part);
    }
}

} // namespace sb::console

#include "moc_request_comments.cpp"
