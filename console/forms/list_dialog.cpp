#include "console/forms/list_dialog.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/widgets/button_box.h"
#include "console/widgets/first_size.h"
#include "console/widgets/notice_bar.h"

#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace sb::console {

void fillListDialog(PlainDialog &dialog, TablePanel &panel,
                    const std::vector<QPushButton *> &buttons, QPushButton *danger,
                    const ListDialogText &text, const QSize &size)
{
    dialog.setWindowTitle(text.title);
    auto *box = new ButtonBox(QDialogButtonBox::Close, &dialog);
    QPushButton *close = box->button(QDialogButtonBox::Close);
    close->setText(tr("Close"));
    close->setToolTip(text.close);
    close->setAutoDefault(false);
    for (QPushButton *button : buttons)
        box->addButton(button, QDialogButtonBox::ActionRole);
    auto *column = new QVBoxLayout(&dialog);
    column->setContentsMargins(spacing::three, spacing::two, spacing::three, spacing::two);
    column->setSpacing(spacing::two);
    column->addWidget(makeLabel(TextRole::Heading, text.title, &dialog));
    column->addWidget(&panel, 1);
    column->addWidget(box);
    auto *notices = new NoticeBar(&dialog);
    column->addWidget(notices);
    QObject::connect(&panel, &TablePanel::noticeRaised, notices, [notices](const QString &result) {
        notices->tell({.text = result, .tone = Tone::Info});
    });
    QObject::connect(box, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    dialog.resize(sizeOnScreen(dialog, size));
    if (!danger)
        return;
    auto *key = new QShortcut(QKeySequence::Delete, &panel.view());
    key->setContext(Qt::WidgetShortcut);
    QObject::connect(key, &QShortcut::activated, danger, &QPushButton::click);
}

} // namespace sb::console
