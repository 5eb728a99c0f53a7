#include "console/tables/json_view.h"

#include "console/style/text_style.h"

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Shows invisible characters as JSON escapes.
QString escaped(const QString &json)
{
    QString text;
    for (qsizetype at = 0; at < json.size(); ++at) {
        if (isHidden(json, at))
            text += u"\\u%1"_s.arg(int{json[at].unicode()}, 4, 16, QChar(u'0'));
        else
            text += json[at];
    }
    return text;
}

} // namespace

JsonView::JsonView(QWidget *parent) : QPlainTextEdit(parent)
{
    setReadOnly(true);
    setAccessibleName(tr("JSON as the server sent it"));
    setFont(fontOf(TextRole::Mono));
    setTabChangesFocus(true);
    setLineWrapMode(NoWrap);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
}

void JsonView::show(const QString &text)
{
    const QString shown = escaped(text);
    if (toPlainText() != shown)
        setPlainText(shown);
}

QSize JsonView::sizeHint() const
{
    constexpr int lines = 6;
    return {QPlainTextEdit::sizeHint().width(), fontMetrics().lineSpacing() * lines};
}

void JsonView::show(const QJsonObject &object)
{
    show(QString::fromUtf8(QJsonDocument(object).toJson()));
}

} // namespace sb::console

#include "moc_json_view.cpp"
