#include "console/requests/view/vote_parts.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_warnings.h"
#include "shared/client/request_api.h"

#include <algorithm>

#include <QCoreApplication>
#include <QScrollArea>
#include <QTimer>

namespace sb::console {

namespace {

/// Processes all pending layout requests now. Otherwise, each level of widgets would need one turn
/// of the event loop to get its size.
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

bool hasNewComment(const api::AccessRequest &before, const api::AccessRequest &now)
{
    return std::ranges::any_of(now.colleagueComments, [&](const api::Comment &comment) {
        return !std::ranges::contains(before.colleagueComments, comment.id, &api::Comment::id);
    });
}

bool hasNewValueProblem(const api::AccessRequest &before, const api::AccessRequest &now)
{
    const api::ValueChecks known = before.valueChecks.value_or(api::ValueChecks());
    return now.valueChecks &&
           std::ranges::any_of(now.valueChecks->findings, [&](const api::ValueFinding &finding) {
               return finding.isProblem() && !std::ranges::contains(known.findings, finding);
           });
}

QString stricterRuleText(const api::AccessRequest &request)
{
    return oneLine(api::findWarning(request, u"stricter_rule").value_or(QString()));
}

bool isStaleApproval(const client::ApiError &error)
{
    return error.error.code == core::ErrorCode::PreconditionFailed;
}

QString staleApprovalText(const client::ApiError &error)
{
    if (client::isUnseenComment(error))
        return tr("Not approved: a colleague has just commented. Read the comment before you "
                  "approve.");
    return client::isUnseenWarning(error)
               ? tr("Not approved: this request has a new warning. Review it before you approve.")
               : tr("Not approved: someone else voted in the meantime. Check what your approval "
                    "will do now.");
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
