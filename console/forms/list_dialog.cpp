#include "console/forms/list_dialog.h"

#include "console/forms/form_frame.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/widgets/button_box.h"
#include "console/widgets/first_size.h"
#include "console/widgets/notice_bar.h"

#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace sb::console {

namespace {

class ParagraphsDialog final : public FormFrame
{
public:
    ParagraphsDialog(const QString &title, const QStringList &paragraphs, QWidget *parent)
        : FormFrame(title, parent)
    {
        setObjectName(QStringLiteral("paragraphsDialog"));
        auto *text = new TextBlock(title, this);
        text->setSentence(paragraphs.join(u"\n\n"));
        column().addWidget(text);
        // Make the area focusable, so that it can be scrolled with the keyboard.
        area().setFocusPolicy(Qt::TabFocus);
        buttons().button(QDialogButtonBox::Cancel)->setText(tr("Close"));
    }
};

} // namespace

QDialog *showParagraphs(const QString &title, const QStringList &paragraphs, QWidget *parent)
{
    return new ParagraphsDialog(title, paragraphs, parent);
}

QVBoxLayout &fillListDialog(PlainDialog &dialog, TablePanel &panel,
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
    auto *outer = new QVBoxLayout(&dialog);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->setSpacing(0);
    auto *column = new QVBoxLayout;
    outer->addLayout(column, 1);
    dialog.addFooter(*outer, *box);
    column->setContentsMargins(spacing::three, spacing::two, spacing::three, 0);
    column->setSpacing(spacing::one);
    column->addWidget(makeLabel(TextRole::Heading, text.title, &dialog));
    column->addWidget(&panel, 1);
    auto *notices = new NoticeBar(&dialog);
    column->addWidget(notices);
    QObject::connect(&panel, &TablePanel::noticeRaised, notices, [notices](const QString &result) {
        notices->showNotice({.text = result, .tone = Tone::Info});
    });
    QObject::connect(box, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    dialog.resize(sizeOnScreen(dialog, size));
    if (danger) {
        auto *key = new QShortcut(QKeySequence::Delete, &panel.view());
        key->setContext(Qt::WidgetShortcut);
        QObject::connect(key, &QShortcut::activated, danger, &QPushButton::click);
    }
    return *column;
}

} // namespace sb::console
