#include "console/pages/access_notice.h"

#include "console/forms/change_preview.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/client/effect_listener.h"

#include <QMessageBox>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Checks all listeners, because a form that saves without its preview has a second one.
api::AccessResult accessResultOf(const QDialog &dialog)
{
    for (const auto *listener : dialog.findChildren<client::EffectListener *>()) {
        if (listener->access())
            return *listener->access();
    }
    return {};
}

} // namespace

QDialog *reportingAccess(QDialog *dialog)
{
    QObject::connect(dialog, &QDialog::accepted, new client::EffectListener(dialog), [dialog] {
        const api::AccessResult result = accessResultOf(*dialog);
        const auto *preview = dialog->findChild<ChangePreview *>();
        QStringList lines;
        for (const QString &warning : result.warnings) {
            if (!preview || !preview->text().contains(oneLine(warning)))
                lines.append(oneLine(warning));
        }
        if (lines.isEmpty())
            return;
        lines.prepend(withAccessOf(*dialog, tr("Change saved.")));
        auto *message = new QMessageBox(QMessageBox::Warning, tr("Result of the change"), {},
                                        QMessageBox::Close, dialog->parentWidget());
        message->setObjectName(u"accessWarning"_s);
        message->setAttribute(Qt::WA_DeleteOnClose);
        message->setTextFormat(Qt::PlainText);
        message->setText(lines.join(u"\n\n"_s));
        message->open();
    });
    return dialog;
}

QString withAccessOf(const QDialog &dialog, const QString &notice)
{
    const QString result = api::withGrantEnds(accessResultOf(dialog).text);
    return result.isEmpty() ? notice : u"%1 %2"_s.arg(notice, oneLine(result)).trimmed();
}

} // namespace sb::console
