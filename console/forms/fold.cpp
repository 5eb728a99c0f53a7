#include "console/forms/fold.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QFormLayout *makeFormLayout()
{
    auto *form = new QFormLayout;
    form->setContentsMargins(0, 0, 0, 0);
    form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    form->setVerticalSpacing(spacing::half);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    return form;
}

Fold::Fold(const QString &name, const QString &title, const QString &tip, QWidget *parent)
    : QFrame(parent), m_button(new QToolButton(this)), m_summary(new LineLabel(this)),
      m_form(makeFormLayout())
{
    applyRole(*m_summary, TextRole::Muted);
    m_button->setObjectName(name);
    m_button->setProperty("role", u"fold"_s);
    m_button->setText(title);
    m_button->setToolTip(tip);
    m_button->setCheckable(true);
    m_button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    auto *body = new QWidget(this);
    body->setLayout(m_form);
    auto *line = new QHBoxLayout;
    line->addWidget(m_button);
    line->addWidget(m_summary, 1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, spacing::half, 0, 0);
    column->setSpacing(0);
    column->addLayout(line);
    column->addWidget(body);
    const auto setOpen = [this, body](bool isOpen) {
        m_button->setIcon(icon(isOpen ? u"chevron_down"_s : u"chevron"_s));
        body->setVisible(isOpen);
    };
    setOpen(false);
    connect(m_button, &QToolButton::toggled, this, setOpen);
}

void Fold::setSummary(const QString &text)
{
    m_summary->setText(text);
    m_button->setAccessibleDescription(text);
}

void Fold::uncover(const QWidget &field)
{
    for (QWidget *above = field.parentWidget(); above; above = above->parentWidget()) {
        if (auto *fold = qobject_cast<Fold *>(above))
            fold->m_button->setChecked(true);
    }
}

} // namespace sb::console

#include "moc_fold.cpp"
