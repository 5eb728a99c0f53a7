#include "console/requests/decide/vote_parts.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QCoreApplication>
#include <QScrollArea>
#include <QTimer>

namespace sb::console {

namespace {

/// Otherwise each level of widgets takes one turn of the event loop to learn its size.
void finishLayoutsIn(QWidget &widget)
{
    for (QWidget *child : widget.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        finishLayoutsIn(*child);
    QCoreApplication::sendPostedEvents(&widget, QEvent::LayoutRequest);
}

} // namespace

QWidget *hintAbove(QWidget &field, const QString &text)
{
    field.setAccessibleDescription(text);
    return makeLabel(TextRole::Muted, text, field.parentWidget());
}

bool hasNewWarning(const api::AccessRequest &before, const api::AccessRequest &now)
{
    return std::ranges::any_of(
        now.warnings, [&](const QString &code) { return !before.warnings.contains(code); });
}

void bringIntoView(QWidget &note)
{
    finishLayoutsIn(*note.window());
    QTimer::singleShot(0, &note, [&note] {
        finishLayoutsIn(*note.window());
        for (QWidget *part = &note; !part->isWindow(); part = part->parentWidget()) {
            if (auto *area = qobject_cast<QScrollArea *>(part))
                area->ensureWidgetVisible(&note, 0, spacing::four * 3);
        }
    });
}

} // namespace sb::console
